/** The SDK recovers from change streams that stay silent, and reports those that do not end. */

import {
  BackendError,
  type BackendOptions,
  createBackend,
  type StoreBackend,
  systemClock,
} from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { beforeEach, expect, test, vi } from "vitest";
import { body, failure, ref } from "../support.ts";
import { SharedSystem, SystemDriver } from "./shared-system.ts";
import { eventsOf, nothingUntil, silence } from "./support.ts";

const feedTimeoutMs = 10_000;

let clock: ManualClock;
let driver: SystemDriver;
beforeEach(() => {
  clock = new ManualClock();
  driver = new SystemDriver(new SharedSystem());
});

function open(options: Partial<BackendOptions> = {}): Promise<StoreBackend> {
  return createBackend(driver, { name: "test", clock, feedTimeoutMs, ...options });
}

/** Makes the next streams deliver nothing. Returns a function that ends the current one. */
function silenceStreams(count: number): () => void {
  const changes = driver.changes.bind(driver);
  let ending = new AbortController();
  driver.changes = async (from, signal) => {
    if (count-- <= 0) return changes(from, signal);
    ending = new AbortController();
    return silence(AbortSignal.any([signal, ending.signal]));
  };
  return () => ending.abort();
}

test("a read gets a reload if a new connection misses the end of the log", async () => {
  driver.system.put(ref("a"), body("a"));
  const disconnect = silenceStreams(Infinity);
  await using backend = await open();
  disconnect();
  driver.system.remove(ref("a"));
  await clock.move(100);

  const read = backend.list("Job", undefined, "native");
  await clock.move(feedTimeoutMs / 2 + 100);
  expect((await read).items).toEqual([]);
  expect(driver.loads).toBe(2);
});

test("a stream that stalls again after its reconnect is replaced by a reload", async () => {
  silenceStreams(Infinity);
  await using backend = await open();
  driver.system.put(ref("a"), body("a"));
  const read = failure(backend.get(ref("a"), "native"));
  await clock.move(feedTimeoutMs);
  expect(await read).toMatchObject({ code: "unavailable", retryable: true });

  await clock.move(feedTimeoutMs);
  expect((await backend.get(ref("a"), "native")).body).toEqual(body("a"));
  await clock.move(10 * feedTimeoutMs);
  expect(driver.loads).toBe(2);
});

test("an idle watch outlives a dead connection, without a reset", async () => {
  silenceStreams(1);
  await using backend = await open();
  const next = await eventsOf(backend);
  expect(await next()).toMatchObject({ type: "bookmark" });
  await clock.move(5 * feedTimeoutMs);
  driver.system.put(ref("a"), body("a"));

  await clock.move(2 * feedTimeoutMs);
  expect(await next()).toMatchObject({ type: "added", resource: { ref: ref("a") } });
  expect(driver.loads).toBe(1);
});

test("an idle watch is reset if reconnecting does not help", async () => {
  silenceStreams(Infinity);
  await using backend = await open();
  const next = await eventsOf(backend);
  await next();
  driver.system.put(ref("a"), body("a"));

  await clock.move(3 * feedTimeoutMs);
  expect([await next(), await next()]).toMatchObject([{ type: "reset" }, { type: "added" }]);
  expect(backend.diagnostics()["feed"]).toMatchObject({ stalls: 2 });
});

test("an idle watch fails once the system has not answered twice", async () => {
  await using backend = await open();
  const next = await eventsOf(backend);
  await next();
  driver.sync = () => Promise.reject(new BackendError("unavailable", "no route to host"));
  const ended = failure(next());

  await clock.move(feedTimeoutMs + 100);
  expect(backend.subscriberCount()).toBe(1);
  await clock.move(feedTimeoutMs);
  expect((await ended).reason).toMatch(/no route to host/);
});

test("sync is called every idleSyncMs, and only while a watch is open", async () => {
  await using backend = await open({ idleSyncMs: 60_000 });
  await clock.move(120_000);
  expect(driver.syncCalls).toHaveLength(0);
  const watch = await backend.watch("Job", undefined, "native");
  await clock.move(130_000);
  expect(driver.syncCalls).toHaveLength(1 + 2);
  await watch.close();
  await clock.move(300_000);
  expect(driver.syncCalls).toHaveLength(1 + 2);
});

test("reads never show writes that the system has lost, even if the stream is unaware", async () => {
  await using backend = await open();
  await backend.apply("native", body("a"));
  await backend.apply("native", body("b"));
  driver.system = new SharedSystem();
  driver.system.put(ref("a"), body("a"));

  expect(await failure(backend.get(ref("b"), "native"))).toMatchObject({
    code: "unavailable",
    retryable: true,
  });
  await clock.move(100);
  expect(await failure(backend.get(ref("b"), "native"))).toMatchObject({ code: "not_found" });
});

test("a sync that lies behind empty events is not a rollback", async () => {
  driver.sync = async () => BigInt(driver.system.log.at(-1)?.position ?? 0);
  await using backend = await open();
  await backend.apply("native", body("a"));
  driver.system.transact([]);
  await clock.move(100);
  expect((await backend.get(ref("a"), "native")).body).toEqual(body("a"));
  expect(driver.loads).toBe(1);
});

test("a stream that ignores its signal shows in the diagnostics", async () => {
  driver.changes = async () => nothingUntil(new Promise(() => {}));
  const backend = await open({ closeTimeoutMs: 5_000 });
  const closed = backend.close();
  await clock.move(1_000);
  expect(backend.diagnostics()["feed"]).toMatchObject({ ignoredAbort: true });
  await clock.move(4_000);
  await closed;
  expect(backend.diagnostics().lastError).toMatch(/changes did not end after its signal/);
});

test("a stream that ends on abort leaves no trace in the diagnostics", async () => {
  const backend = await open();
  await backend.close();
  await clock.move(feedTimeoutMs);
  expect(backend.diagnostics().lastError).toBeNull();
  expect(backend.diagnostics()["feed"]).not.toHaveProperty("ignoredAbort");
});

test("the probes for an unread watch do not keep the process running", async () => {
  await using backend = await open({ clock: systemClock });
  using timers = vi.spyOn(systemClock, "setTimeout");
  await backend.watch("Job", undefined, "native");
  const probe = timers.mock.results.at(-1)?.value as NodeJS.Timeout;
  expect(probe.hasRef()).toBe(false);
});
