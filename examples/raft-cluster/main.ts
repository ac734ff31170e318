/** Runs three nodes and kills one of them: `npm start`, or `npm start -- /path/to/etcd`. */

import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "./free-ports.ts";
import { type NodeProcess, startNode } from "./node-process.ts";

const [etcd = "etcd"] = process.argv.slice(2);
const directory = await mkdtemp(join(tmpdir(), "engenho-raft-cluster-"));
const ports = await freePorts(3);
// On three hosts, these would be https://10.0.0.1:2380 and so on, with the same list on each host.
const peers = Object.fromEntries(ports.map((port, i) => [i + 1, `http://127.0.0.1:${port}`]));
const running: NodeProcess[] = [];

function start(nodeId: number): NodeProcess {
  const logDir = join(directory, `node-${nodeId}`);
  // This cluster holds only a greeting. For real data, set `tls` instead of `allowLocalUsers`.
  const node = startNode({ nodeId, peers, logDir, etcd, allowLocalUsers: true });
  running.push(node);
  return node;
}

try {
  const one = start(1);
  const two = start(2);
  const three = start(3);
  await Promise.all(running.map((node) => node.waitFor("up")));
  console.log("three nodes are up");

  one.request({ apply: "hello" });
  await two.waitFor("sees hello");
  console.log('node 1 applied "hello", and node 2 saw it');

  await three.kill();
  two.request({ apply: "still here" });
  await one.waitFor("sees still here");
  console.log('node 3 was killed; node 2 applied "still here", and node 1 saw it');

  await start(3).waitFor("sees still here");
  console.log("node 3 restarted from its directory and caught up");
} finally {
  // Stop them one at a time, so that a leader can hand over to a node that is still running.
  for (const node of running) await node.end();
  await rm(directory, { recursive: true });
}
console.log("all nodes have stopped");
