/** An object store through the minio client. Its address is `minio://host:port/bucket/prefix`. */

import { Agent } from "node:http";
import { buffer } from "node:stream/consumers";
import type { BackendPlugin, TcpEndpoint } from "@engenho/sdk";
import {
  createObjectStoreBackend,
  type ObjectStore,
  objectStoreTesting,
} from "@engenho/sdk/object-store";
import { Client, S3Error } from "minio";

export const plugin: BackendPlugin = {
  version: 1,
  help: [["minio://host:port/bucket/prefix", "a store in MinIO"]],
  parse: (address) => ({
    key: address,
    endpoint: serverOf(address),
    open: ({ create, readOnly, defaultNamespace, endpoint }) =>
      createObjectStoreBackend(objectsAt(address, endpoint), {
        name: "minio",
        create,
        readOnly,
        defaultNamespace,
      }),
  }),
  testing: { ...objectStoreTesting(objectsAt), scratch: (address, name) => `${address}-${name}` },
};

function objectsAt(address: string, server: TcpEndpoint = serverOf(address)): ObjectStore {
  const [, bucket = "", store] = new URL(address).pathname.split("/");
  const prefix = `${store}/`;
  const agent = new Agent({ keepAlive: true });
  const client = new Client({
    endPoint: server.host,
    port: server.port,
    useSSL: false,
    region: "us-east-1",
    accessKey: process.env["AWS_ACCESS_KEY_ID"] ?? "",
    secretKey: process.env["AWS_SECRET_ACCESS_KEY"] ?? "",
    transportAgent: agent,
    // The SDK repeats failed requests itself. The client's retries could not be cancelled.
    retryOptions: { disableRetry: true },
  });
  return {
    async list(after) {
      const objects = await client.listObjectsV2(bucket, prefix, true, prefix + after).toArray();
      return { keys: objects.map(({ name }: { name: string }) => name.slice(prefix.length)) };
    },
    async get(key) {
      try {
        return await buffer(await client.getObject(bucket, prefix + key));
      } catch (error) {
        if (error instanceof S3Error && error.code === "NoSuchKey") return undefined;
        throw error;
      }
    },
    async create(key, bytes) {
      const condition = { "If-None-Match": "*" };
      try {
        await client.putObject(bucket, prefix + key, Buffer.from(bytes), bytes.length, condition);
        return true;
      } catch (error) {
        if (error instanceof S3Error && error.code === "PreconditionFailed") return false;
        throw error;
      }
    },
    async remove(keys) {
      const names = keys.map((key) => prefix + key);
      const [failed] = await client.removeObjects(bucket, names);
      if (failed) throw new Error(`cannot remove an object: ${JSON.stringify(failed)}`);
    },
    close: () => agent.destroy(),
  };
}

function serverOf(address: string): TcpEndpoint {
  const { hostname, port } = new URL(address);
  return { host: hostname, port: Number(port) };
}
