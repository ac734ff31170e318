/** A handle whose cluster is suddenly replaced by one with a different history. */

import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { encodeEnvelope, type Revision } from "@engenho/sdk";
import { etcd, type EtcdCluster, serverForTests } from "@engenho/testbed";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { EtcdClient } from "../src/etcd/etcd-client.ts";
import { createRaftBackend } from "../src/index.ts";
import { layoutOf } from "../src/layout.ts";
import { RaftDriver } from "../src/raft-driver.ts";
import { configMap, contentOf, follow, open, patientMs, startCluster } from "./support.ts";

const server = await serverForTests(etcd);

function driverOn({ endpoints }: Pick<EtcdCluster, "endpoints">): RaftDriver {
  const driver = new RaftDriver(
    new EtcdClient({ endpoints, timeoutMs: patientMs }),
    layoutOf("test"),
  );
  onTestFinished(() => driver.close());
  return driver;
}

/** One address that can be switched between two clusters. */
async function openSwitch(first: EtcdCluster) {
  const sockets = new Set<Socket>();
  let [target = ""] = first.endpoints;
  const proxy = createServer((client) => {
    const upstream = connect(Number(new URL(target).port), "127.0.0.1");
    for (const [from, to] of [
      [client, upstream],
      [upstream, client],
    ] as const) {
      sockets.add(from);
      from.on("error", () => to.destroy()).once("close", () => sockets.delete(from));
      from.pipe(to);
    }
  });
  proxy.listen(0, "127.0.0.1");
  await once(proxy, "listening");
  const reset = (): void => {
    for (const socket of sockets) socket.destroy();
  };
  onTestFinished(() => {
    reset();
    proxy.close();
  });
  return {
    endpoint: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
    change({ endpoints: [next = ""] }: EtcdCluster): void {
      target = next;
      reset();
    },
  };
}

describe.skipIf(server === undefined)("a handle", () => {
  test("whose cluster was rolled back serves the current state and resets its watches", async () => {
    const [before, after] = [await startCluster(server), await startCluster(server)];
    const address = await openSwitch(before);
    const store = await createRaftBackend({ endpoints: [address.endpoint], prefix: "test" });
    onTestFinished(() => store.close());
    for (let i = 0; i < 20; i++) await store.apply("json", configMap("lost", String(i)));
    const { state } = follow(await store.watch("ConfigMap", undefined, "json"));
    const other = await open(after);
    await other.apply("json", configMap("kept", "1"));
    address.change(after);
    await expect.poll(() => contentOf(store).catch(() => undefined)).toEqual({ kept: "1" });
    await other.apply("json", configMap("kept", "2"));
    await expect.poll(() => Object.fromEntries(state.content)).toEqual({ kept: "2" });
    expect(state.resets).toBe(1);
    await store.apply("json", configMap("new", "3"));
    expect(await contentOf(other)).toEqual({ kept: "2", new: "3" });
  });

  test("that has reloaded another history is not reset again by an earlier read", async () => {
    const [before, after] = [await startCluster(server), await startCluster(server)];
    await open(after);
    const address = await openSwitch(before);
    const driver = driverOn({ endpoints: [address.endpoint] });
    await driver.load();
    address.change(after);
    const loaded = Promise.withResolvers<void>();
    const spy = vi.spyOn(EtcdClient.prototype, "retryingCall");
    onTestFinished(() => spy.mockRestore());
    spy.mockImplementationOnce(async function (this: EtcdClient, ...args) {
      await loaded.promise;
      return this.retryingCall(...args);
    });
    const syncing = driver.sync();
    const { position } = await driver.load();
    loaded.resolve();
    expect(await syncing).toBe(position);
  });

  test("that abandons a load continues from its previous state", async () => {
    const cluster = await startCluster(server);
    const [driver, other] = [driverOn(cluster), driverOn(cluster)];
    const { position = 0n } = await driver.load();
    const { generation } = driver.diagnostics();
    const ref = { kind: "ConfigMap", name: "one" };
    const envelope = encodeEnvelope({ ref, payload: new Uint8Array() });
    await other.replaceAll([{ ref, envelope, revision: "1" as Revision }]);
    await expect(driver.load(AbortSignal.abort())).rejects.toThrow(/abort/);
    expect(driver.diagnostics()).toMatchObject({ generation });
    // The load finished, but its caller did not wait for it to be adopted.
    await driver.load();
    const { signal } = new AbortController();
    for await (const event of await driver.changes(position, signal))
      expect(event).toMatchObject({ type: "gap" });
  });

  test("gets every event from a new connection, whatever an old one still delivers", async () => {
    const cluster = await startCluster(server);
    const driver = driverOn(cluster);
    const { position: from = 0n } = await driver.load();
    const iterators = [];
    for (let i = 0; i < 2; i++) {
      const events = await driver.changes(from, new AbortController().signal);
      iterators.push(events[Symbol.asyncIterator]());
    }
    const ref = { kind: "ConfigMap", name: "one" };
    const entry = { ref, envelope: encodeEnvelope({ ref, payload: new Uint8Array() }) };
    await driver.put({ ...entry, revision: "1" as Revision }, "absent");
    for (const iterator of iterators)
      expect((await iterator.next()).value).toMatchObject({ changes: [{ type: "put" }] });
    for (const iterator of iterators) await iterator.return?.();
  });
});
