/** The option `watch`. No handle here polls, unless its test says so. */

import { EventEmitter, on } from "node:events";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { beforeEach, expect, test, vi } from "vitest";
import { body } from "../backend/support.ts";
import { SimulatedBucket } from "./simulated-bucket.ts";

let bucket: SimulatedBucket;
let clock: ManualClock;
let system: EventEmitter;
beforeEach(() => {
  bucket = new SimulatedBucket();
  clock = new ManualClock();
  system = new EventEmitter();
});

const watch = (signal: AbortSignal): AsyncIterable<unknown> => on(system, "hint", { signal });
const lists = (): number => bucket.requests.filter(({ method }) => method === "list").length;

async function writeElsewhere(name: string): Promise<void> {
  await using writer = await bucket.open();
  await writer.apply("native", body(name));
}

/** Unlike a read, this sends no request. */
async function expectCached(store: StoreBackend, resources: number, afterMs: number) {
  await clock.move(afterMs);
  expect(store.diagnostics().counts).toMatchObject({ resources });
}

test("a hint shows another handle's write, and `close` ends the stream", async () => {
  const store = await bucket.open(undefined, { clock, watch });
  await writeElsewhere("a");
  await expectCached(store, 0, 60_000);
  system.emit("hint");
  await expectCached(store, 1, 0);
  await store.close();
  await clock.move(60_000);
  expect(system.listenerCount("hint")).toBe(0);
});

test("a write is found that came before the subscription, or between two", async () => {
  const subscribed = Promise.withResolvers<void>();
  await using store = await bucket.open(undefined, {
    clock,
    watch: (signal) => subscribed.promise.then(() => watch(signal)),
  });
  await writeElsewhere("a");
  subscribed.resolve();
  await expectCached(store, 1, 0);
  system.emit("error", new Error("the stream broke"));
  await writeElsewhere("b");
  await expectCached(store, 2, 1_000);
});

test("a hint outlasts a look that fails", async () => {
  let isDown = false;
  await using store = await bucket.open(
    async (_, send) => (isDown ? Promise.reject(new BackendError("unavailable", "down")) : send()),
    { clock, watch },
  );
  await clock.move(60_000);
  await writeElsewhere("a");
  isDown = true;
  system.emit("hint");
  await expectCached(store, 0, 60_000);
  isDown = false;
  await expectCached(store, 1, 10_000);
});

test("an idle handle sends no more requests with a watch than without", async () => {
  async function requestsWhileIdle(options: object): Promise<number> {
    await using _ = await bucket.open(undefined, { clock, pollMs: undefined, ...options });
    await clock.move(0);
    const { length } = bucket.requests;
    await clock.move(120_000);
    return bucket.requests.length - length;
  }
  const without = await requestsWhileIdle({});
  expect(without).toBeGreaterThan(60);
  expect(await requestsWhileIdle({ watch })).toBe(without);
});

test.for([0, 20])("a hint every %i ms causes about one list a second", async (pauseMs) => {
  async function* flood(): AsyncGenerator {
    for (;;) {
      yield;
      if (pauseMs > 0) await new Promise<void>((resolve) => clock.setTimeout(resolve, pauseMs));
    }
  }
  await using store = await bucket.open(undefined, { clock, watch: flood });
  await clock.move(10_000);
  expect(lists()).toBeLessThan(25);
  await writeElsewhere("a");
  await expectCached(store, 1, 1_000);
});

test.for([
  ["throws", () => Promise.reject(new Error("no such route")), "no such route"],
  ["ends", async function* () {}, "the stream ended"],
  ["returns no stream", () => ({}) as never, "iterable"],
] as const)("a watch that %s is tried less often, and reported", async ([, broken, reason]) => {
  const spy = vi.fn<(signal: AbortSignal) => ReturnType<typeof broken | typeof watch>>(broken);
  await using store = await bucket.open(undefined, { clock, watch: spy });
  await clock.move(60_000);
  expect(spy.mock.calls.length).toBeLessThan(12);
  expect(lists()).toBeLessThan(15);
  expect(store.diagnostics()["warnings"]).toEqual([expect.stringContaining(reason)]);
  spy.mockImplementation(watch);
  await clock.move(10_000);
  expect(store.diagnostics()["warnings"]).toBeUndefined();
});
