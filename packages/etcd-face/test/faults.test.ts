/** Stores that are slow, that fail, or that do not say whether a write happened. */

import { BackendError, decodeEnvelope, referenceKey, StoreFailedError } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { eventTypes, rangeMethod, txnMethod } from "../src/protocol/messages.ts";
import type { Client } from "./client.ts";
import { configMapKey, interceptedStore, serve } from "./support.ts";

const a = configMapKey("a");
const storedA = referenceKey({ kind: "ConfigMap", name: "a", namespace: "shop" });
const eventKey = (name: string): string => `/registry/events/shop/${name}`;
const everything = { key: "\0", rangeEnd: "\0" };

describe("a write whose outcome is unknown", () => {
  test.for([
    ["create", undefined, (client: Client) => client.put(a, "doubtful")],
    ["update", "before", (client: Client) => client.put(a, "doubtful")],
    ["delete", "before", (client: Client) => client.delete(a)],
  ] as const)("is undone if it was a %s", async ([, before, write]) => {
    const { store, entries, intercept } = await interceptedStore();
    const { client, lines } = await serve(store);
    if (before !== undefined) await client.put(a, before);
    const outage = Promise.withResolvers<void>();
    intercept((_ref, carryOut) => {
      carryOut();
      intercept((ref, later) => (ref.name === "a" ? outage.promise.then(later) : later()));
      throw new BackendError("timeout", "the reply was lost");
    });
    await expect(write(client)).rejects.toThrow("etcdserver: request timed out");
    expect(lines).toEqual([expect.stringContaining("the reply was lost")]);

    expect(await client.text(a)).toBe(before);
    await expect(client.put(a, "meanwhile")).rejects.toThrow("request timed out");
    await client.put(configMapKey("other"), "1");
    outage.resolve();
    const stored = (): string | undefined => {
      const entry = entries.get(storedA);
      return entry && Buffer.from(decodeEnvelope(entry.envelope).payload).toString();
    };
    await expect.poll(stored).toBe(before);
    await expect.poll(() => client.put(a, "after")).toBeGreaterThan(0);
  });
});

test.for([
  ["no_space", "etcdserver: mvcc: database space exceeded"],
  ["too_large", "etcdserver: request is too large"],
  ["unavailable", "refused"],
] as const)("a write that the store refuses with %s can be repeated", async ([code, message]) => {
  const { store, intercept } = await interceptedStore();
  const { client } = await serve(store);
  intercept(() => Promise.reject(new BackendError(code, "refused", { outcome: "none" })));
  await expect(client.put(a, "1")).rejects.toThrow(message);
  intercept(undefined);
  await client.put(a, "2");
  expect(await client.get(a)).toMatchObject({ version: 1 });
});

test("a store that has failed for good closes the face", async () => {
  const { store, intercept } = await interceptedStore();
  const { client, face, failure } = await serve(store);
  intercept(() => Promise.reject(new StoreFailedError("fsync failed")));
  await expect(client.put(a, "1")).rejects.toMatchObject({ status: "Unavailable" });
  expect(await failure).toMatchObject({ code: "unavailable" });
  await face.close();
  await expect(fetch(`${face.url}/readyz`)).rejects.toThrow("fetch failed");
});

test("a frozen kind delays other writes for a second once, and then hardly at all", async () => {
  const { store, intercept } = await interceptedStore();
  const clock = new ManualClock();
  const { client } = await serve(store, {}, { clock });
  const thaw = Promise.withResolvers<void>();
  const arrived: string[] = [];
  intercept((ref, write) => {
    arrived.push(ref.name);
    return ref.kind === "Event" ? thaw.promise.then(write) : write();
  });
  const frozen: Promise<number>[] = [];
  const putBehindEvent = async (name: string, waitMs: number): Promise<number> => {
    frozen.push(client.put(eventKey(`event-${name}`), "1"));
    const healthy = client.put(configMapKey(name), "1");
    await expect.poll(() => arrived).toContain(name);
    await clock.move(waitMs - 1);
    expect(await client.get(configMapKey(name))).toBeUndefined();
    await clock.move(1);
    return healthy;
  };
  await putBehindEvent("first", 1_000);
  const last = await putBehindEvent("second", 5);

  thaw.resolve();
  for (const revision of await Promise.all(frozen)) expect(revision).toBeGreaterThan(last);
});

test("with writes that finish out of order or fail, a watch, a list and the store agree", async () => {
  const fates = ["stored", "stored", "stored", "refused", "lost request", "lost reply"] as const;
  const [script = []] = await fc.sample(
    fc.array(fc.record({ fate: fc.constantFrom(...fates), turns: fc.nat(8) }), {
      minLength: 300,
      maxLength: 300,
    }),
    { numRuns: 1 },
  );
  const { store, intercept } = await interceptedStore();
  const { client, face } = await serve(store, {}, { revisionBlock: 50 });
  const watch = client.watch();
  watch.send({ create: everything });
  await watch.next();
  intercept(async (_ref, write) => {
    const { fate, turns } = script.pop() ?? { fate: "stored", turns: 0 };
    for (let turn = 0; turn < turns; turn++) await new Promise(setImmediate);
    if (fate === "stored" || fate === "lost reply") write();
    if (fate === "stored") return;
    throw new BackendError("unavailable", fate, {
      outcome: fate === "refused" ? "none" : "unknown",
    });
  });
  const acknowledged = new Map<number, string>();
  const keys = Array.from({ length: 24 }, (_, index) => configMapKey(`k${index}`));
  const writeInTurn = async (key: string): Promise<void> => {
    for (let round = 0; round < 20; round++) {
      const value = `${key} ${round}`;
      if (round % 4 === 3) await client.delete(key).catch(() => {});
      else
        await client.put(key, value).then(
          (at) => acknowledged.set(at, value),
          () => {},
        );
    }
  };
  await Promise.all(keys.map(writeInTurn));
  intercept(undefined);
  // A key answers a transaction again once its failed write is undone.
  for (const key of keys.filter((_, index) => index % 2 === 0))
    await expect.poll(() => client.delete(key)).toBeGreaterThan(0);
  const last = await client.put("last", "1");
  acknowledged.set(last, "1");

  const puts = new Map<number, string>();
  const state = new Map<string, number>();
  for (let seen = 0; seen < last;) {
    for (const { type, kv } of (await watch.next()).events) {
      const { key = "", modRevision = 0, value = [] } = kv ?? {};
      expect(modRevision).toBeGreaterThan(seen);
      seen = modRevision;
      if (type === eventTypes.delete) state.delete(key);
      else state.set(key, modRevision);
      if (type === eventTypes.put) puts.set(modRevision, Buffer.from(value).toString());
    }
  }
  expect(acknowledged.size).toBeGreaterThan(20);
  expect(puts).toEqual(acknowledged);
  const { kvs } = await client.call(rangeMethod, everything);
  expect(new Map(kvs.map(({ key, modRevision }) => [key, modRevision]))).toEqual(state);

  const unchanged = (key: string) => client.call(txnMethod, { compare: [{ key }] });
  for (const key of keys) await expect.poll(() => unchanged(key)).toBeDefined();
  await face.close();
  const restarted = await serve(store);
  expect((await restarted.client.call(rangeMethod, everything)).kvs).toEqual(kvs);
});
