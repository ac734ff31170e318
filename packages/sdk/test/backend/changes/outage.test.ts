/** When stream errors become an outage, and when the outage ends. */

import { createBackend, type FeedEvent, type StoreBackend } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { beforeEach, expect, test } from "vitest";
import { failure } from "../support.ts";
import { SharedSystem, SystemDriver } from "./shared-system.ts";
import { nothingUntil, silence } from "./support.ts";

const feedTimeoutMs = 10_000;

let clock: ManualClock;
beforeEach(() => void (clock = new ManualClock()));

const pass = (ms: number): Promise<void> => clock.move(ms);
const wait = (ms: number): Promise<void> =>
  new Promise((resolve) => void clock.setTimeout(resolve, ms));

async function failing(ms: number): Promise<never> {
  await wait(ms);
  throw new Error("connection reset");
}

/** A backend whose driver returns these streams in turn, and whether its watch has ended. */
async function following(feed: (nth: number, signal: AbortSignal) => AsyncIterable<FeedEvent>) {
  const driver = new SystemDriver(new SharedSystem());
  const feeds = { count: 0 };
  driver.changes = async (_, signal) => feed(feeds.count++, signal);
  const backend = await createBackend(driver, {
    name: "test",
    clock,
    feedTimeoutMs,
    closeTimeoutMs: 1,
  });
  return { backend, feeds, state: await watched(backend) };
}

async function watched(backend: StoreBackend): Promise<{ ended: unknown }> {
  const watch = await backend.watch("Job", undefined, "native");
  const state: { ended: unknown } = { ended: undefined };
  void (async () => {
    try {
      for await (const _ of watch);
    } catch (error) {
      state.ended = error;
    }
  })();
  return state;
}

async function close(backend: StoreBackend): Promise<void> {
  const closed = backend.close();
  await pass(10);
  await closed;
}

test.each([
  { how: "at once", livesMs: 0 },
  { how: "after a second", livesMs: 1_000 },
])("connections that all fail $how cause an outage", async ({ livesMs }) => {
  const { backend, state } = await following(() => nothingUntil(failing(livesMs)));
  await pass(feedTimeoutMs / 2);
  expect(state.ended).toBeUndefined();
  await pass(feedTimeoutMs);
  expect(state.ended).toMatchObject({ code: "unavailable", retryable: true });
  // A connection that opens but will fail again does not end the outage.
  for (let i = 0; i < 20; i++) {
    await pass(333);
    expect(await failure(backend.list("Job", undefined, "native"))).toMatchObject({
      code: "unavailable",
      outcome: "none",
    });
  }
  await close(backend);
});

test("connections that end cleanly are not an outage, and reconnect at once", async () => {
  const { backend, feeds, state } = await following(() => nothingUntil(wait(500)));
  await pass(10 * feedTimeoutMs);
  expect(state.ended).toBeUndefined();
  expect(backend.diagnostics().lastError).toBeNull();
  expect(feeds.count).toBeGreaterThan(190);
  await close(backend);
});

test("separate disconnects do not add up if a stable connection comes between them", async () => {
  const { backend, state } = await following(() => nothingUntil(failing(0.6 * feedTimeoutMs)));
  await pass(10 * feedTimeoutMs);
  expect(state.ended).toBeUndefined();
  await close(backend);
});

test("a stable connection ends the outage even if it is idle", async () => {
  const { backend, state } = await following((nth, signal) =>
    nth > 0 ? silence(signal) : nothingUntil(failing(0)),
  );
  await pass(2 * feedTimeoutMs);
  expect(state.ended).toBeUndefined();
  expect((await backend.list("Job", undefined, "native")).items).toEqual([]);
  await close(backend);
});

test("reconnects back off while no connection is stable", async () => {
  const { backend, feeds } = await following(() => nothingUntil(failing(0)));
  await pass(60_000);
  expect(feeds.count).toBeGreaterThan(30);
  expect(feeds.count).toBeLessThan(40);
  await close(backend);
});
