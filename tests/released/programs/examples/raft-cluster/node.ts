/**
 * One node: `node.ts <options as JSON>`. It runs an etcd member, applies what its parent requests,
 * reports what its watch sees, and exits with its parent.
 */

import { createRaftBackend, type RaftMemberOptions } from "@engenho/backend-raft";
import { BackendError } from "@engenho/sdk";
import type { NodeRequest } from "./node-process.ts";

const options = JSON.parse(process.argv[2] ?? "") as RaftMemberOptions;
const report = (line: string): void => void process.send?.(line);

const giveUp = (): void => process.exit(1);
process.once("disconnect", giveUp);
// Without TLS, any web page could read and write the member through etcd's JSON gateway.
const store = await createRaftBackend({ ...options, flags: ["--enable-grpc-gateway=false"] });
process.off("disconnect", giveUp).once("disconnect", () => void store.close());

process.on("message", (request: NodeRequest) => void apply(request.apply));
for await (const event of await store.watch("ConfigMap", undefined, "json")) {
  if (event.type === "bookmark") report("up");
  if (event.type !== "added" && event.type !== "modified") continue;
  const { data } = JSON.parse(new TextDecoder().decode(event.resource.body));
  report(`sees ${data.text}`);
}

/**
 * Retries while the cluster has no leader. That is safe, because applying the same manifest twice
 * changes nothing.
 */
async function apply(text: string): Promise<void> {
  const metadata = { name: "greeting" };
  const manifest = { apiVersion: "v1", kind: "ConfigMap", metadata, data: { text } };
  const body = new TextEncoder().encode(JSON.stringify(manifest));
  try {
    await store.apply("json", body);
  } catch (error) {
    if (!BackendError.is(error) || !error.retryable) throw error;
    await apply(text);
  }
}
