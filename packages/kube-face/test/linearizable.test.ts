/** Two processes on one store, one of them 10 ms away, behave like one server. */

import { join } from "node:path";
import { etcd, serverForTests, startEtcd, startValkey, valkey } from "@engenho/testbed";
import { checkTwoServers } from "@engenho/testbed/faults";
import { expect, test } from "vitest";

const etcdServer = await serverForTests(etcd);
const valkeyServer = await serverForTests(valkey);
const isSoak = process.env["SOAK"] === "true";
const kills = isSoak ? 10 : 0;
const timeout = isSoak ? 900_000 : 240_000;

test.skipIf(etcdServer === undefined)("on etcd", { timeout }, async () => {
  if (etcdServer === undefined) return;
  await using cluster = await startEtcd({ server: etcdServer });
  const { hostname, port } = new URL(cluster.endpoints[0] ?? "");
  const { writes, violations } = await checkTwoServers({
    endpoint: { host: hostname, port: Number(port) },
    addressAt: (endpoint) => `etcd://${endpoint.host}:${endpoint.port}/two`,
    kills,
  });
  expect(violations).toEqual([]);
  expect(writes).toBeGreaterThan(20);
});

test.skipIf(valkeyServer === undefined)("on the Redis example", { timeout }, async () => {
  if (valkeyServer === undefined) return;
  await using server = await startValkey(valkeyServer);
  const plugin = join(import.meta.dirname, "../../../examples/redis/src/plugin.ts");
  const { writes, violations } = await checkTwoServers({
    endpoint: { host: "127.0.0.1", port: server.port },
    addressAt: (endpoint) => `redis://${endpoint.host}:${endpoint.port}/two`,
    flags: ["--backend", `redis=${plugin}`],
    kills,
  });
  expect(violations).toEqual([]);
  expect(writes).toBeGreaterThan(20);
});
