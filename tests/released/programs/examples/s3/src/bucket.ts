/** The driver: four calls on the objects under one prefix of a bucket. */

import { createHash } from "node:crypto";
import * as s3 from "@aws-sdk/client-s3";
import { BackendError } from "@engenho/sdk";
import type { ObjectStore } from "@engenho/sdk/object-store";

const credentialErrors = new Set(["CredentialsProviderError", "ExpiredToken", "InvalidToken"]);

/** @param prefix Ends with a slash. */
export function openBucket(config: s3.S3ClientConfig, Bucket: string, prefix: string): ObjectStore {
  const client = new s3.S3Client(config);
  return {
    async list(after, abortSignal) {
      // The delimiter hides stores with longer prefixes.
      const input = { Bucket, Prefix: prefix, StartAfter: prefix + after, Delimiter: "/" };
      try {
        // A page can be empty although more follow, for example after many deletes.
        for await (const page of s3.paginateListObjectsV2({ client }, input, { abortSignal })) {
          const keys = (page.Contents ?? []).map(({ Key = "" }) => Key.slice(prefix.length));
          if (keys.length > 0) return { keys, more: page.IsTruncated };
        }
        return { keys: [] };
      } catch (error) {
        return rethrow(error);
      }
    },
    async get(key, abortSignal) {
      try {
        const command = new s3.GetObjectCommand({ Bucket, Key: prefix + key });
        const { Body } = await client.send(command, { abortSignal });
        return await Body?.transformToByteArray();
      } catch (error) {
        if (error instanceof s3.InvalidObjectState) {
          const reason = `${prefix + key} is archived: restore it, and remove the lifecycle rule`;
          throw new BackendError("permission_denied", reason, { cause: error });
        }
        return error instanceof s3.NoSuchKey ? undefined : rethrow(error);
      }
    },
    async create(key, Body, abortSignal) {
      try {
        const input = { Bucket, Key: prefix + key, Body, IfNoneMatch: "*" };
        await client.send(new s3.PutObjectCommand(input), { abortSignal });
        return true;
      } catch (error) {
        return statusOf(error) === 412 ? false : rethrow(error);
      }
    },
    async remove(keys, abortSignal) {
      const Objects = keys.map((key) => ({ Key: prefix + key }));
      const command = new s3.DeleteObjectsCommand({ Bucket, Delete: { Objects, Quiet: true } });
      // The client sends a newer checksum, and older servers insist on this one.
      command.middlewareStack.add(
        (next) => (args) => {
          const { headers, body } = args.request as {
            headers: Record<string, string>;
            body: string;
          };
          headers["content-md5"] = createHash("md5").update(body).digest("base64");
          return next(args);
        },
        { step: "build" },
      );
      const { Errors: [failed] = [] } = await client.send(command, { abortSignal }).catch(rethrow);
      if (failed === undefined) return;
      const code = failed.Code === "AccessDenied" ? "permission_denied" : "unavailable";
      throw new BackendError(code, `cannot remove ${failed.Key}: ${failed.Message}`);
    },
    close: () => client.destroy(),
  };
}

function statusOf(error: unknown): number | undefined {
  return error instanceof s3.S3ServiceException ? error.$metadata.httpStatusCode : undefined;
}

/**
 * Names the errors that repeating a request cannot cure. The SDK treats all others as an outage.
 */
function rethrow(cause: unknown): never {
  const { name, message, $response } = cause as s3.S3ServiceException;
  const status = statusOf(cause);
  // The client has corrected its clock by this reply.
  if (name === "RequestTimeTooSkewed") throw cause;
  const region = $response?.headers["x-amz-bucket-region"];
  if (status === 301 || (name === "AuthorizationHeaderMalformed" && region !== undefined)) {
    const reason = `the bucket is in another region: add ?region=${region ?? "NAME"} to the address`;
    throw new BackendError("invalid_reference", reason, { cause });
  }
  if (name === "NoSuchBucket") throw new BackendError("not_found", message, { cause });
  if (status === 501) throw new BackendError("unsupported", message, { cause });
  if (status === 401 || status === 403 || credentialErrors.has(name))
    throw new BackendError("permission_denied", message, { cause });
  throw cause;
}
