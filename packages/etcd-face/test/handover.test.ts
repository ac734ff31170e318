/** Which watches continue on the next face, and which must list again. */

import type { StoreBackend } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import { handoverOf, parseHandover } from "../src/keyspace/handover.ts";
import { Keyspace } from "../src/keyspace/keyspace.ts";
import { compactMethod, type KeyValue } from "../src/protocol/messages.ts";
import { encodeKey } from "../src/storage/stored-key.ts";
import type { Client } from "./client.ts";
import { configMap, configMapKey, memory, serve, serveUntilKilled } from "./support.ts";

const [a, b] = [configMapKey("a"), configMapKey("b")];
const refOfA = { kind: "ConfigMap", name: "a", namespace: "shop" };
const configMaps = { key: "/registry/configmaps/", rangeEnd: "/registry/configmaps0" };
const secrets = { key: "/registry/secrets/", rangeEnd: "/registry/secrets0" };

/** A store whose face has stopped at the revision `final`, at which it wrote `a`. */
async function stoppedStore(): Promise<{ store: StoreBackend; final: number }> {
  const store = await memory();
  const { client, face } = await serve(store);
  await client.put("compact_rev_key", "1");
  const final = await client.put(a, "1");
  await face.close();
  return { store, final };
}

/** Resolves to the revisions of the events that a watcher gets after the one that it has seen. */
async function resume(
  client: Client,
  seen: number,
  range = configMaps,
): Promise<readonly number[] | "compacted"> {
  const watch = client.watch();
  watch.send({ create: { ...range, startRevision: seen + 1 } });
  watch.send({ progress: {} });
  await watch.next();
  const { compactRevision, events } = await watch.next();
  return compactRevision > 0 ? "compacted" : events.map(({ kv }) => kv?.modRevision ?? 0);
}

function versionOfA(modRevision: number, text: string): KeyValue {
  return { key: a, createRevision: 1, modRevision, version: 1, value: Buffer.from(text), lease: 0 };
}

describe("a watcher at the final revision", () => {
  test("gets every change of the next face, until they are compacted", async () => {
    const { store, final } = await stoppedStore();
    const { client } = await serve(store);
    expect(await resume(client, final)).toEqual([]);
    const created = await client.put(b, "1");
    const deleted = await client.delete(a);
    expect(await resume(client, final)).toEqual([created, deleted]);
    await client.call(compactMethod, { revision: created });
    expect(await resume(client, final)).toBe("compacted");
  });

  const overwrite = (store: StoreBackend, version: KeyValue) =>
    store.apply("native", encodeKey(refOfA, version, undefined).envelope);

  test.for<[string, (store: StoreBackend, final: number) => Promise<unknown>]>([
    ["lost its last key", (store) => store.delete(refOfA)],
    ["another key", (store) => store.apply("json", Buffer.from(configMap("b", "1")))],
    ["another value", (store, final) => overwrite(store, versionOfA(final, "2"))],
    ["another revision", (store, final) => overwrite(store, versionOfA(final + 1, "1"))],
  ])("lists again only if it overlaps a folder that has %s", async ([, change]) => {
    const { store, final } = await stoppedStore();
    await change(store, final);
    const { client } = await serve(store);
    for (const range of [configMaps, { key: a, rangeEnd: "" }, { key: "/", rangeEnd: "\0" }])
      expect(await resume(client, final, range)).toBe("compacted");
    for (const range of [secrets, { key: "/", rangeEnd: configMaps.key }])
      expect(await resume(client, final, range)).toEqual([]);
  });

  test("lists again if its folder is new", async () => {
    const { store, final } = await stoppedStore();
    await store.apply("json", Buffer.from(configMap("a", "").replace("ConfigMap", "Secret")));
    expect(await resume((await serve(store)).client, final, secrets)).toBe("compacted");
  });

  test("lists again if a key outside any folder has changed", async () => {
    const { store, final } = await stoppedStore();
    const { items } = await store.list("EtcdKey.engenho.dev", undefined, "native");
    for (const { ref } of items) await store.delete(ref);
    expect(await resume((await serve(store)).client, final)).toBe("compacted");
  });

  test.for([
    ["it left the same keys", false],
    ["a restore had brought the handover back", true],
  ] as const)("lists again if a face has written in between, although %s", async ([, restores]) => {
    const { store, final } = await stoppedStore();
    const backup = await store.snapshot();
    const between = await serveUntilKilled(store, { clock: new ManualClock() });
    if (restores) await store.restore(backup);
    await between.client.put(b, "1");
    await between.client.delete(b);
    await between.kill();
    expect(between.lines).toContainEqual(expect.stringContaining("cannot leave a handover"));
    expect(await resume((await serve(store)).client, final)).toBe("compacted");
  });
});

test("a watcher before the final revision lists again", async () => {
  const { store, final } = await stoppedStore();
  expect(await resume((await serve(store)).client, final - 1)).toBe("compacted");
});

test("after a restore, a watcher beyond the backup's final revision lists again", async () => {
  const { store, final } = await stoppedStore();
  const backup = await store.snapshot();
  const between = await serve(store);
  const lost = await between.client.put(b, "1");
  await between.face.close();
  await store.restore(backup);
  const { client } = await serve(store, {}, { now: () => Date.now() + 1_000 });
  expect(await client.revision()).toBeGreaterThan(lost);
  expect(await resume(client, lost)).toBe("compacted");
  // Nothing in the store shows the restore, so the manual asks to restart every kube-apiserver.
  expect(await resume(client, final)).toEqual([]);
});

test("a handover keeps the ceiling, because a late write may have a higher revision", async () => {
  const { store, final } = await stoppedStore();
  const { client } = await serve(store, {}, { now: () => 0 });
  expect(await client.revision()).toBeGreaterThan(final + 1_000);
});

test.for([
  null,
  { revision: 1 },
  { revision: 1, digests: [] },
  { revision: 1, digests: { "": 1 } },
  { revision: -1, digests: {} },
  { revision: "1", digests: {} },
])("%j is not a handover", (field) => {
  expect(parseHandover(field)).toBeUndefined();
});

test("a long digest lets timers run, and leaves out what is published meanwhile", async () => {
  const large = versionOfA(1, "x".repeat(2 ** 20));
  const keys = Array.from({ length: 64 }, (_, index) => ({ ...large, key: `${a}${index}` }));
  const keyspace = new Keyspace(keys, 2);
  const undisturbed = await handoverOf(keyspace, "/registry");
  setTimeout(() => keyspace.publish({ ...versionOfA(3, "late"), key: b }), 0);
  expect(await handoverOf(keyspace, "/registry")).toEqual(undisturbed);
  expect(keyspace.revision).toBe(3);
});
