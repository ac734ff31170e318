/** Several handles and several stores on one cluster. */

import { subscribe, unsubscribe } from "node:diagnostics_channel";
import type { Socket } from "node:net";
import { etcd, type EtcdCluster, serverForTests, startEtcd } from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { encodeEnvelope, type StoreBackend } from "@engenho/sdk";
import { EtcdClient } from "../src/etcd/etcd-client.ts";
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
  valueOf,
} from "./support.ts";

const server = await serverForTests(etcd);

describe.skipIf(server === undefined)("on one member", () => {
  let cluster: EtcdCluster;

  beforeAll(async () => {
    if (server !== undefined) cluster = await startEtcd({ server });
  });
  afterAll(() => cluster.close());

  test("a restore does not affect a store with another prefix", async () => {
    const prefixes = ["a", "a/b", "ab", "/a"];
    const stores = await Promise.all(prefixes.map((prefix) => open(cluster, { prefix })));
    for (const [index, store] of stores.entries())
      await store.apply("json", configMap("one", String(index)));
    const empty = await open(cluster, { prefix: "empty" });
    await stores[0]?.restore(await empty.snapshot());
    const contents = await Promise.all(stores.map(contentOf));
    expect(contents).toEqual([{}, { one: "1" }, { one: "2" }, { one: "3" }]);
  });

  test("a resource without a namespace gets the handle's default one", async () => {
    const prefix = "namespaces";
    const store = await open(cluster, { prefix, defaultNamespace: "shop" });
    await store.apply("json", configMap("one", "1"));
    expect(await valueOf(store, "one")).toBe("1");
    const { items } = await (await open(cluster, { prefix })).list("ConfigMap", "shop", "json");
    expect(items).toHaveLength(1);
  });

  test("every handle shows a change at the same position", async () => {
    const prefix = "positions";
    const [one, other] = [await open(cluster, { prefix }), await open(cluster, { prefix })];
    const watches = await Promise.all(
      [one, other].map((store) => store.watch("ConfigMap", undefined, "json")),
    );
    const { ref, revision } = await one.apply("json", configMap("one", "1"));
    expect((await other.get(ref, "json")).position).toBe(revision);
    await other.delete(ref);
    const { position } = await (
      await open(cluster, { prefix })
    ).list("ConfigMap", undefined, "json");
    expect(Number(position)).toBeGreaterThan(Number(revision));
    for (const watch of watches) {
      const seen = [];
      for await (const event of watch) {
        if ("resource" in event) seen.push(event.position);
        if (event.type === "deleted") break;
      }
      expect(seen).toEqual([revision, position]);
    }
  });

  test("concurrent writes complete under a fake setImmediate", async () => {
    const store = await open(cluster, { prefix: "fake-timers" });
    vi.useFakeTimers({ toFake: ["setImmediate"] });
    onTestFinished(() => void vi.useRealTimers());
    for (const round of ["1", "2", "3"])
      await Promise.all(["a", "b", "c"].map((name) => store.apply("json", configMap(name, round))));
    expect(await contentOf(store)).toEqual({ a: "3", b: "3", c: "3" });
  });

  test("a restore by one handle is a reset for the other, and writes go on in both", async () => {
    const [one, other] = [await open(cluster), await open(cluster)];
    await one.apply("json", configMap("kept", "1"));
    const snapshot = await one.snapshot();
    await one.apply("json", configMap("gone", "1"));
    const { state } = follow(await other.watch("ConfigMap", undefined, "json"));
    await one.restore(snapshot);
    await other.apply("json", configMap("later", "2"));
    await one.apply("json", configMap("kept", "2"));
    const content = { kept: "2", later: "2" };
    expect(await contentOf(one)).toEqual(content);
    expect(await contentOf(other)).toEqual(content);
    await expect.poll(() => Object.fromEntries(state.content)).toEqual(content);
    expect(state.resets).toBe(1);
  });

  test("each of two concurrent restores is atomic, and one wins", async () => {
    const [one, other] = [await open(cluster), await open(cluster)];
    const snapshots = ["x", "y"].map(async (value) => {
      const store = await open(cluster, { prefix: `of-${value}` });
      for (let i = 0; i < 300; i++) await store.apply("json", configMap(`${value}${i}`, value));
      return store.snapshot();
    });
    const [x = new Uint8Array(), y = new Uint8Array()] = await Promise.all(snapshots);
    await Promise.all([one.restore(x), other.restore(y)]);
    const content = await contentOf(one);
    expect(await contentOf(other)).toEqual(content);
    expect(Object.keys(content)).toHaveLength(300);
    expect(new Set(Object.values(content)).size).toBe(1);
  });

  test("after a restore all handles have the same revisions, which work as preconditions", async () => {
    const [one, other] = [await open(cluster), await open(cluster)];
    const names = Array.from({ length: 300 }, (_, i) => `name${i}`);
    await Promise.all(names.map((name) => one.apply("json", configMap(name))));
    await one.restore(await one.snapshot());
    const revisions = async (store: StoreBackend): Promise<readonly string[]> =>
      (await store.list("ConfigMap", undefined, "json")).items.map(({ revision }) => revision);
    const seen = await revisions(one);
    expect(await revisions(other)).toEqual(seen);
    const { revision } = await one.get({ kind: "ConfigMap", name: "name7" }, "json");
    const written = await one.apply("json", configMap("name7", "2"), { ifRevision: revision });
    expect(seen).not.toContain(written.revision);
  });

  test("a store deleted from the cluster externally is empty and accepts writes", async () => {
    const stores = [
      await open(cluster, { prefix: "wiped" }),
      await open(cluster, { prefix: "wiped" }),
    ];
    const [store] = stores;
    await store?.apply("json", configMap("one", "1"));
    const range = { key: btoa("wiped/:"), rangeEnd: btoa("wiped/;") };
    await gateway(cluster.endpoints[0] ?? "", "kv/deleterange", range);
    await store?.apply("json", configMap("two", "2"));
    for (const each of stores) {
      await expect.poll(() => contentOf(each)).toEqual({ two: "2" });
    }
  });

  test("a read that finds the store deleted before the watch does waits for the watch", async () => {
    const client = new EtcdClient({ endpoints: cluster.endpoints, timeoutMs: patientMs });
    const driver = new RaftDriver(client, layoutOf("early"));
    onTestFinished(() => driver.close());
    const { position = 0n } = await driver.load();
    await gateway(cluster.endpoints[0] ?? "", "kv/deleterange", { key: btoa("early/:current") });
    expect(await driver.sync()).toBeGreaterThan(position);
    expect(await driver.sync()).toBeGreaterThan(position);
  });

  test("a store follows an external change of its pointer", async () => {
    const options = { prefix: "pointed" };
    const [store, other] = [await open(cluster, options), await open(cluster, options)];
    await store.apply("json", configMap("one", "1"));
    const { state } = follow(await other.watch("ConfigMap", undefined, "json"));
    await expect.poll(() => state.content.size).toBe(1);
    const pointer = {
      key: btoa("pointed/:current"),
      value: btoa(`${"f".repeat(16)}-${"0".repeat(16)}`),
    };
    await gateway(cluster.endpoints[0] ?? "", "kv/put", pointer);
    expect(await contentOf(other)).toEqual({});
    await store.apply("json", configMap("two", "2"));
    expect(await contentOf(other)).toEqual({ two: "2" });
    await expect.poll(() => Object.fromEntries(state.content)).toEqual({ two: "2" });
  });

  test("a store that was restored and closed leaves one generation", async () => {
    const store = await open(cluster, { prefix: "generations" });
    await store.apply("json", configMap("one"));
    const snapshot = await store.snapshot();
    for (let i = 0; i < 3; i++) await store.restore(snapshot);
    await store.close();
    const key = btoa("generations/:g/");
    const found = await gateway(cluster.endpoints[0] ?? "", "kv/range", {
      key,
      rangeEnd: btoa("generations/:g0"),
    });
    expect(found).toMatchObject({ count: "1" });
  });

  test("a foreign value is reported as corrupt, and a write repairs it", async () => {
    const store = await open(cluster, { prefix: "damaged" });
    await store.apply("json", configMap("one", "1"));
    const endpoint = cluster.endpoints[0] ?? "";
    const range = { key: btoa("damaged/:g/"), rangeEnd: btoa("damaged/:g0") };
    const found = (await gateway(endpoint, "kv/range", range)) as {
      readonly kvs: readonly { readonly key: string }[];
    };
    await gateway(endpoint, "kv/put", { key: found.kvs[0]?.key, value: btoa("nonsense") });
    expect(await failureOf(valueOf(store, "one"))).toMatchObject({ code: "corrupt" });
    const again = await open(cluster, { prefix: "damaged" });
    expect(await failureOf(valueOf(again, "one"))).toMatchObject({ code: "corrupt" });
    await again.apply("json", configMap("one", "2"));
    expect(await valueOf(store, "one")).toBe("2");
  });

  test("a resource above etcd's limit is too_large before it is sent", async () => {
    const store = await open(cluster, { prefix: "large" });
    const payload = configMap("large", "x".repeat(900_000));
    // Encoded as an integer array, most payload bytes take two bytes.
    const envelope = encodeEnvelope({ ref: { kind: "ConfigMap", name: "large" }, payload });
    expect(envelope.length).toBeLessThan(1_000_000);
    await store.apply("native", envelope);
    // The largest Secret takes this much as JSON.
    await store.apply("json", configMap("secret", "x".repeat(1.4 * 2 ** 20)));
    await store.restore(await store.snapshot());
    const tooLarge = configMap("large", "x".repeat(1_500 * 1024));
    expect(await failureOf(store.apply("json", tooLarge))).toMatchObject({
      code: "too_large",
      outcome: "none",
    });
  });

  test("a handle has no open connection once close resolves", async () => {
    // A count of the process's sockets would include those that earlier tests are still closing.
    const created: Socket[] = [];
    const note = (message: unknown) => void created.push((message as { socket: Socket }).socket);
    subscribe("net.client.socket", note);
    onTestFinished(() => void unsubscribe("net.client.socket", note));
    const store = await open(cluster, { prefix: "closed" });
    await store.watch("ConfigMap", undefined, "json");
    await store.apply("json", configMap("one"));
    const port = Number(new URL(cluster.endpoints[0] ?? "").port);
    const own = created.filter(({ remotePort }) => remotePort === port);
    expect(own).not.toHaveLength(0);
    void valueOf(store, "one").catch(() => {});
    await store.close();
    expect(own.filter(({ destroyed }) => !destroyed)).toHaveLength(0);
  });

  test("without sync, reads come from memory and show what this handle wrote", async () => {
    const store = await open(cluster, { prefix: "memory", reads: "read-your-writes" });
    expect(store.capabilities.reads).toBe("read-your-writes");
    await store.apply("json", configMap("one", "1"));
    expect(await valueOf(store, "one")).toBe("1");
  });
});
