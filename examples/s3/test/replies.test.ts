/** Replies that S3 documents and MinIO does not give, from a server that gives only those. */

import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { createObjectStoreBackend, type ObjectStore } from "@engenho/sdk/object-store";
import { expect, onTestFinished, test } from "vitest";
import { openBucket } from "../src/bucket.ts";

const { signal } = new AbortController();
const errorBody = (code: string): string =>
  `<Error><Code>${code}</Code><Message>no</Message></Error>`;

async function bucketOn(listener: RequestListener): Promise<ObjectStore> {
  const server = createServer(listener).listen(0, "127.0.0.1");
  await once(server, "listening");
  const config = {
    endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    credentials: { accessKeyId: "test", secretAccessKey: "test" },
    region: "us-east-1",
    forcePathStyle: true,
    maxAttempts: 1,
  };
  const objects = openBucket(config, "bucket", "shop/");
  onTestFinished(async () => {
    await objects.close?.();
    await server[Symbol.asyncDispose]();
  });
  return objects;
}

test.for([
  [400, "ExpiredToken", "permission_denied", "no"],
  [401, "Unauthorized", "permission_denied", "no"],
  [301, "PermanentRedirect", "invalid_reference", "?region=eu-west-1"],
  [400, "AuthorizationHeaderMalformed", "invalid_reference", "?region=eu-west-1"],
  [403, "InvalidObjectState", "permission_denied", "shop/a is archived"],
] as const)("%i %s is %s", async ([status, name, code, text]) => {
  const objects = await bucketOn((_, response) => {
    response.writeHead(status, { "x-amz-bucket-region": "eu-west-1" }).end(errorBody(name));
  });
  await expect(objects.get("a", signal)).rejects.toMatchObject({
    code,
    reason: expect.stringContaining(text),
  });
});

test("a store opens although the clock is wrong", async () => {
  const objects = await bucketOn(({ headers, url = "" }, response) => {
    response.setHeader("date", "Sat, 01 Jun 2002 12:00:00 GMT");
    if (!String(headers["x-amz-date"]).startsWith("20020601"))
      response.writeHead(403).end(errorBody("RequestTimeTooSkewed"));
    else if (url.includes("engenho-format")) response.end("engenho-object-store v1\n");
    else
      response.end(
        "<ListBucketResult><Contents><Key>shop/engenho-format</Key></Contents></ListBucketResult>",
      );
  });
  await using store = await createObjectStoreBackend(objects, { name: "s3", readOnly: true });
  expect(store.resourceCount()).toBe(0);
});

test("a bulk delete has Content-MD5, and reports a key that is denied", async () => {
  const objects = await bucketOn((request, response) => {
    void buffer(request).then((body) => {
      if (request.headers["content-md5"] === createHash("md5").update(body).digest("base64"))
        response.end(`<DeleteResult>${errorBody("AccessDenied")}</DeleteResult>`);
      else response.writeHead(400).end(errorBody("MissingContentMD5"));
    });
  });
  await expect(objects.remove(["a"], signal)).rejects.toMatchObject({ code: "permission_denied" });
});
