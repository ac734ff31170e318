/**
 * The conformance subject for the etcd backend, on a real three-member cluster. etcd compacts all
 * stores at once, which would reset the watches of concurrent checks, so the subject with `compact`
 * is in test/disconnect.test.ts.
 */

import { pluginSubject, samplesFrom, type Subject } from "@engenho/conformance";
import { etcd, findServer, startEtcd } from "@engenho/testbed";
import { plugin } from "./src/plugin.ts";

// Start the cluster before any requirement runs, so that it is not reported as a leak. It exits
// with this process. Child processes inherit the variable, and so do not start their own.
const endpoints = (process.env["ENGENHO_RAFT_ENDPOINTS"] ??= await startCluster()).split(",");

const members = endpoints.map((endpoint) => new URL(endpoint));
const [first] = members;

// A generous timeout: the suite tests correctness, and the machine may be busy.
const address = `etcd://${members.map(({ host }) => host).join(",")}/tests?timeout=30s`;

const subject: Subject = await pluginSubject(plugin, address, {
  name: "etcd-raft",
  module: import.meta.url,
  endpoint: first && { host: first.hostname, port: Number(first.port) },
  samples: samplesFrom(new URL("../../examples/manifests", import.meta.url)),
});

export default subject;

async function startCluster(): Promise<string> {
  const cluster = await startEtcd({ server: await findServer(etcd), size: 3 });
  return cluster.endpoints.join(",");
}
