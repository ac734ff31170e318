/**
 * Records what the third release stores in Nomad 1.6.3, in `data.json`: every version of each job with its source, and the lock
 * of a write in flight. Run it as root at this path in a clone of commit 1e87bca0:
 *
 *     node --conditions=@engenho/source tests/released/third/nomad/write-data.ts
 */

import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, request } from "node:http";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createNomadBackend } from "../../../../packages/backend-nomad/src/index.ts";
import { encodeEnvelope } from "../../../../packages/sdk/src/index.ts";
import { startNomad } from "../../../../packages/testbed/src/index.ts";

const jobFile = (name: string, lines = "", command = "/bin/true") =>
  Buffer.from(`job "${name}" {
  ${lines}
  group "g" {
    task "t" {
      driver = "raw_exec"
      config { command = "${command}" }
    }
  }
}
`);

/** No node is in this datacenter, so nothing runs. */
const idle = 'datacenters = ["nowhere"]';

await using cluster = await startNomad({ client: true });
const get = (path: string): Promise<any> => cluster.request("GET", path);

// The proxy reads the lock while the first registration waits.
let lock: unknown;
const proxy = createServer(async (incoming, response) => {
  const { method, url = "", headers } = incoming;
  if (method === "POST" && url.startsWith("/v1/jobs?"))
    lock ??= await get(`var/${(await get("vars"))[0].Path}`);
  const forwarded = request(cluster.address + url, { method, headers, agent: false }, (answer) => {
    answer.on("error", () => response.destroy());
    answer.pipe(response.writeHead(answer.statusCode ?? 0, answer.headers));
  });
  response.once("close", () => forwarded.destroy());
  incoming.pipe(forwarded.on("error", () => response.destroy()));
});
await once(proxy.listen(0, "127.0.0.1"), "listening");
const address = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
const options = { address, store: "shop", createNamespaces: true, preserveCounts: true };
const store = await createNomadBackend({ ...options, timeoutMs: 60_000 });

await store.apply("hcl", jobFile("web", idle));
await store.apply("hcl", jobFile("web", `${idle} # An edited comment`));

// Nomad does not scale a job during a deployment.
const scalable = `${idle}\n  update { max_parallel = 0 }`;
await store.apply("hcl", jobFile("scaled", scalable));
await cluster.request("POST", "job/scaled/scale", { Count: 3, Target: { Group: "g" } });
await store.apply("hcl", jobFile("scaled", `${scalable}\n  priority = 60`));

await store.apply("hcl", jobFile("finished", 'type = "batch"'));
while ((await get("job/finished")).Status !== "dead") await sleep(100);
await store.apply("hcl", jobFile("finished", 'type = "batch" # An edited comment'));

await store.apply("hcl", jobFile("everywhere", `${idle}\n  type = "sysbatch"`));
await store.delete((await store.apply("hcl", jobFile("deleted", idle))).ref);

const TaskGroups = [{ Name: "g", Tasks: [{ Name: "t", Driver: "raw_exec" }] }];
const Job = { ID: "json", Namespace: "team", Datacenters: ["nowhere"], TaskGroups };
await store.apply("json", Buffer.from(JSON.stringify({ Job })));

// An envelope without a format is kept in the job's meta.
const ref = { kind: "Job", namespace: "default", name: "native" };
await store.apply("native", encodeEnvelope({ ref, payload: jobFile("native", idle) }));

const versions = [];
for (const { ID, Namespace } of await get("jobs?namespace=*")) {
  const { Versions } = await get(`job/${ID}/versions?namespace=${Namespace}`);
  for (const job of Versions.toReversed()) {
    const submission = await get(`job/${ID}/submission?namespace=${Namespace}&version=${job.Version}`);
    versions.push({ job, submission });
  }
}
const snapshot = Buffer.from(await store.snapshot()).toString("base64");
await store.close();
proxy.close().closeAllConnections();
const record = JSON.stringify({ versions, lock, snapshot }, null, 1);
writeFileSync(join(import.meta.dirname, "data.json"), `${record}\n`);
