/** Endpoints that name members of different clusters. */

import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { createBackend } from "@engenho/sdk";
import { type EtcdCluster, etcd, serverForTests } from "@engenho/testbed";
import { describe, expect, onTestFinished, test } from "vitest";
import { EtcdClient } from "../src/etcd/etcd-client.ts";
import { rangeCall } from "../src/etcd/messages.ts";
import { layoutOf } from "../src/layout.ts";
import { RaftDriver } from "../src/raft-driver.ts";
import {
  configMap,
  contentOf,
  failureOf,
  follow,
  gateway,
  open,
  patientMs,
  startCluster,
} from "./support.ts";

const server = await serverForTests(etcd);

/** Two new clusters, whose stores have pointers with the same revision. */
async function twoClusters(): Promise<readonly [EtcdCluster, EtcdCluster]> {
  const clusters = await Promise.all([startCluster(server), startCluster(server)]);
  for (const cluster of clusters) await (await open(cluster)).close();
  return clusters;
}

/** An address that leads to a cluster's first member, until it moves to another cluster. */
async function movableAddress(
  start: EtcdCluster,
): Promise<{ endpoint: string; moveTo: (cluster: EtcdCluster) => void }> {
  let target = start;
  const sockets = new Set<Socket>();
  const proxy = createServer((client) => {
    const upstream = connect(Number(new URL(target.endpoints[0] ?? "").port), "127.0.0.1");
    for (const socket of [client, upstream]) sockets.add(socket.on("error", () => {}));
    client.pipe(upstream).pipe(client);
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void proxy.close());
  return {
    endpoint: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    moveTo(cluster) {
      target = cluster;
      for (const socket of sockets) socket.destroy();
    },
  };
}

describe.skipIf(server === undefined)("endpoints of two clusters", () => {
  test("are refused by an open, also with a user", async () => {
    const [first, second] = await twoClusters();
    const endpoints = [...first.endpoints, ...second.endpoints];
    const refusal = { code: "invalid_reference", verb: "open" };
    await expect
      .poll(() => open(first, { endpoints }).catch((error: unknown) => error))
      .toMatchObject(refusal);
    for (const endpoint of endpoints) {
      await gateway(endpoint, "auth/user/add", { name: "root", password: "secret" });
      await gateway(endpoint, "auth/role/add", { name: "root" });
      await gateway(endpoint, "auth/user/grant", { user: "root", role: "root" });
      await gateway(endpoint, "auth/enable", {});
    }
    const auth = { username: "root", password: "secret" };
    await expect
      .poll(() => open(first, { endpoints, auth }).catch((error: unknown) => error))
      .toMatchObject(refusal);
  });

  test("get no call on the one that was down at the open", async () => {
    const [first, second] = await twoClusters();
    await second.members[0]?.kill();
    const endpoints = [...first.endpoints, ...second.endpoints];
    const store = await open(first, { endpoints, timeoutMs: 3_000 });
    await store.apply("json", configMap("before"));
    await second.members[0]?.start();
    await second.healthy();
    await first.members[0]?.kill();
    const reasonOf = async (): Promise<string> =>
      (await failureOf(store.apply("json", configMap("lost")))).reason;
    await expect.poll(reasonOf).toContain("different etcd clusters");
    await first.members[0]?.start();
    await expect.poll(() => contentOf(store).catch(String)).toEqual({ before: "" });
    expect(await contentOf(await open(second))).toEqual({});
  });

  test("lose no write if one address moves from the first to the second", async () => {
    const [first, second] = await twoClusters();
    const other = await open(second);
    for (const value of ["1", "2", "3"]) await other.apply("json", configMap("other", value));
    const { endpoint, moveTo } = await movableAddress(first);
    const [writer, watcher] = [
      await open(first, { endpoints: [endpoint] }),
      await open(first, { endpoints: [endpoint] }),
    ];
    const { state } = follow(await watcher.watch("ConfigMap", undefined, "json"));
    moveTo(second);
    await expect
      .poll(() => writer.apply("json", configMap("new")).then(() => true, String))
      .toBe(true);
    expect(await contentOf(other)).toEqual({ other: "3", new: "" });
    await expect.poll(() => Object.fromEntries(state.content)).toEqual({ other: "3", new: "" });
  });
});

test.skipIf(server === undefined)("a handle follows a cluster whose id has changed", async () => {
  const [first, second] = await twoClusters();
  await (await open(second)).apply("json", configMap("restored"));
  const [known, unknown] = [await movableAddress(first), await movableAddress(first)];
  const endpoints = [known.endpoint, unknown.endpoint];
  const client = new EtcdClient({ endpoints, timeoutMs: patientMs, probeKey: Buffer.from("key") });
  const store = await createBackend(new RaftDriver(client, layoutOf("test")), { name: "test" });
  onTestFinished(() => store.close());
  for (const address of [known, unknown]) address.moveTo(second);
  const request = { key: Buffer.from("key") };
  await expect
    .poll(async () => {
      client.failOver(known.endpoint);
      await client.retryingCall(rangeCall, request);
      return client.endpoint;
    })
    .toBe(unknown.endpoint);
  await expect.poll(() => contentOf(store).catch(String)).toEqual({ restored: "" });
});
