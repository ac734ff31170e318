/** Starts a real S3 server for one test file. */

import { join } from "node:path";
import { minio, serverForTests, startMinio } from "@engenho/testbed";
import { afterAll } from "vitest";

const server = await serverForTests(minio);

/** Undefined if this machine has no server. */
export const running = server && (await startMinio(server));
afterAll(() => running?.close());

/** Explicit credentials, so that no client looks for others. */
export const environment = { ...process.env, ...running?.environment };

/** The flags with which a command finds the plugin. */
export const backendFlags = ["--backend", `s3=${join(import.meta.dirname, "../src/plugin.ts")}`];

export function addressOf(prefix: string, port = running?.port): string {
  return `s3://${running?.bucket}/${prefix}?endpoint=http://127.0.0.1:${port}`;
}
