/** A restore that the system has committed succeeds, whatever happens to the reload after it. */

import {
  BackendError,
  createBackend,
  type Driver,
  type FeedEvent,
  type Revision,
  type StoreBackend,
  type StoredEntry,
} from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { expect, test } from "vitest";
import { body, closeInTime, closeTimeoutMs, failure, open, settle } from "../support.ts";
import { MapDriver } from "../map-driver.ts";
import { gap, silence } from "./support.ts";

/** Has no `sync`, so only the outage keeps readers from the contents before the restore. */
async function restoring(reload: (clock: ManualClock) => Promise<void>) {
  const clock = new ManualClock();
  const restored = Promise.withResolvers<void>();
  let position = 1n;
  let entries: readonly StoredEntry[] = [];
  const unused = (): Promise<never> => Promise.reject(new Error("not used"));
  const driver: Driver = {
    async load() {
      if (position > 1n) await reload(clock);
      return { position, entries, consistent: true };
    },
    put: unused,
    remove: unused,
    async replaceAll(given) {
      await delay(clock, 6_000);
      entries = given.map(({ ref, envelope }) => ({ ref, envelope, revision: "2" as Revision }));
      restored.resolve();
      return { position: ++position };
    },
    changes: async (from, signal) => (from > 1n ? silence(signal) : gapAfter(restored.promise)),
    close: async () => {},
  };
  const store = await createBackend(driver, { name: "test", clock, closeTimeoutMs });
  await using source = await open(new MapDriver());
  await source.apply("native", body("a"));
  const result = store.restore(await source.snapshot()).then(() => "succeeded", String);
  await settle();
  return { store, clock, result, [Symbol.asyncDispose]: () => closeInTime(store, clock) };
}

async function* gapAfter(restored: Promise<void>): AsyncGenerator<FeedEvent> {
  await restored;
  yield* gap();
}

function delay(clock: ManualClock, ms: number): Promise<void> {
  return new Promise((resolve) => void clock.setTimeout(resolve, ms));
}

async function count(store: StoreBackend): Promise<number> {
  return (await store.list("Job", undefined, "native")).items.length;
}

test("it waits for a reload that takes several times as long as the write", async () => {
  await using run = await restoring((clock) => delay(clock, 30_000));
  const listed = run.result.then(() => count(run.store));
  await run.clock.move(37_000);
  expect([await run.result, await listed]).toEqual(["succeeded", 1]);
});

test.for([
  ["fails", () => Promise.reject(new BackendError("unavailable", "no connection"))],
  ["hangs", () => new Promise<void>(() => {})],
] as const)("if the reload %s, readers are refused until they see it", async ([, broken]) => {
  let isBroken = true;
  await using run = await restoring(async () => (isBroken ? await broken() : undefined));
  await run.clock.move(70_000);
  expect(await run.result).toBe("succeeded");
  // Connections open again and again, and none may end the outage.
  for (let step = 0; step < 20; step++) {
    expect((await failure(count(run.store))).code).toBe("unavailable");
    await run.clock.move(300);
  }
  isBroken = false;
  await run.clock.move(150_000);
  expect(await count(run.store)).toBe(1);
});

test("a reload from before the restore does not end the outage", async () => {
  const clock = new ManualClock();
  const unused = (): Promise<never> => Promise.reject(new Error("not used"));
  const [restoreBegan, isUp] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  let loads = 0n;
  async function* earlierEvents(signal: AbortSignal): AsyncGenerator<FeedEvent> {
    await isUp.promise;
    for (const position of [3n, 4n]) yield { type: "changes", position, changes: [] };
    yield* silence(signal);
  }
  const driver: Driver = {
    // The reload is at position 2. Without `sync`, a third load finds its target.
    async load() {
      if (++loads > 3n) throw new BackendError("unavailable", "no connection");
      return { position: loads, entries: [], consistent: loads === 1n };
    },
    put: unused,
    remove: unused,
    async replaceAll() {
      restoreBegan.resolve();
      await delay(clock, 12_000);
      return { position: 9n };
    },
    changes: async (from, signal) =>
      from === 1n ? gapAfter(restoreBegan.promise) : earlierEvents(signal),
    close: async () => {},
  };
  const store = await createBackend(driver, { name: "test", clock, closeTimeoutMs });
  const restored = store.restore(await store.snapshot());
  await clock.move(140_000);
  await restored;
  isUp.resolve();
  await settle();
  expect((await failure(count(store))).code).toBe("unavailable");
  await closeInTime(store, clock);
});

test("a handle recovers if the system loses the restore during a slow reload", async () => {
  const clock = new ManualClock();
  const unused = (): Promise<never> => Promise.reject(new Error("not used"));
  const committed = Promise.withResolvers<void>();
  let loads = 0;
  const driver: Driver = {
    async load() {
      if (++loads === 2) await delay(clock, 30_000);
      return { position: loads === 1 ? 1n : 2n, entries: [], consistent: true };
    },
    put: unused,
    remove: unused,
    async replaceAll() {
      await delay(clock, 6_000);
      committed.resolve();
      return { position: 9n };
    },
    changes: async (from, signal) => (from > 1n ? silence(signal) : gapAfter(committed.promise)),
    close: async () => {},
  };
  const store = await createBackend(driver, { name: "test", clock, closeTimeoutMs });
  const snapshot = await store.snapshot();
  const restored = Promise.allSettled([store.restore(snapshot)]);
  await settle();
  await clock.move(200_000);
  await restored;
  expect(await count(store)).toBe(0);
  await closeInTime(store, clock);
});
