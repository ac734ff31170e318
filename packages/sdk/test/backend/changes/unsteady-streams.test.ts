/** A watch survives what a new connection repairs, and every other fault ends the wait. */

import { BackendError, StoreFailedError } from "@engenho/sdk";
import { beforeEach, expect, test, vi } from "vitest";
import { body, closeInTime, failure, settle } from "../support.ts";
import {
  compaction,
  entry,
  feedTimeoutMs,
  hang,
  names,
  open,
  putAt,
  refuse,
  ScriptedDriver,
  watching,
} from "./scripted-driver.ts";

let driver: ScriptedDriver;
beforeEach(() => void (driver = new ScriptedDriver()));

const cut = new Error("connection reset");
const unavailable = { code: "unavailable" };

function unreachable(): Promise<never> {
  return Promise.reject(new BackendError("unavailable", "no route to host"));
}

test("a watch fails if its stream ends and the next one never connects", async () => {
  await using store = await open(driver);
  const next = await watching(store);
  driver.onConnect = hang;
  await driver.send("end");
  await driver.clock.move(feedTimeoutMs);
  expect(await failure(next())).toMatchObject(unavailable);
});

test("a watch fails if the reload after repeated gaps hangs", async () => {
  await using store = await open(driver);
  await driver.send(compaction);
  await driver.send(compaction);
  const next = await watching(store);
  driver.onLoad = hang;
  await driver.send(compaction);
  await driver.clock.move(feedTimeoutMs + 1_000);
  expect(await failure(next())).toMatchObject(unavailable);
});

test("a watch fails if every connection reports a gap and every reload fails", async () => {
  await using store = await open(driver);
  const next = await watching(store);
  driver.onLoad = refuse;
  for (let count = 0; count < 12; count++) {
    await driver.send(compaction);
    await driver.clock.move(feedTimeoutMs / 10);
  }
  expect(await failure(next())).toMatchObject(unavailable);
});

test("a watch survives a reconnect at the last moment, and a later disconnect", async () => {
  await using store = await open(driver);
  const next = await watching(store);
  driver.onConnect = () => driver.delay(0.9 * feedTimeoutMs);
  await driver.send(cut);
  await driver.clock.move(2 * feedTimeoutMs);
  await driver.send(cut);
  await driver.clock.move(feedTimeoutMs);
  await driver.send(putAt(++driver.head, "a"));
  expect(await next()).toBe("added");
});

test("a watch is not reset while a new connection slowly catches up", async () => {
  await using store = await open(driver);
  const next = await watching(store);
  await driver.send(cut);
  driver.head = 9n;
  for (let position = 1n; position <= driver.head; position++) {
    await driver.clock.move(feedTimeoutMs / 4);
    await driver.send(putAt(position, `job-${position}`));
    expect(await next()).toBe("added");
  }
  expect(driver.connections).toBe(2);
});

test("a second connection that goes silent is replaced without a reset too", async () => {
  await using store = await open(driver);
  await driver.send(cut);
  await driver.send(putAt(++driver.head, "a"));
  const next = await watching(store);
  driver.head++;
  await driver.clock.move(1.6 * feedTimeoutMs);
  await driver.send(putAt(driver.head, "b"));
  expect([await next(), driver.connections]).toEqual(["added", 3]);
});

test("an idle watch gets a new connection after each isolated failure of sync", async () => {
  await using store = await open(driver);
  const next = await watching(store);
  for (const sync of [unreachable, async () => 0n, unreachable]) {
    driver.sync = sync;
    await driver.clock.move(feedTimeoutMs);
  }
  await driver.send(putAt(1n, "a"));
  expect([await next(), driver.connections]).toEqual(["added", 3]);
});

test("a watch survives failures of sync while its stream delivers", async () => {
  await using store = await open(driver);
  const next = await watching(store);
  driver.sync = unreachable;
  for (const position of [1n, 2n, 3n]) {
    await driver.clock.move(feedTimeoutMs);
    await driver.send(putAt(position, `job-${position}`));
    expect(await next()).toBe("added");
  }
});

test("an idle watch survives a system that answers sync with an error", async () => {
  await using store = await open(driver);
  const next = await watching(store);
  driver.sync = () => Promise.reject(new BackendError("internal", "unexpected reply"));
  await driver.clock.move(3 * feedTimeoutMs);
  await driver.send(putAt(1n, "a"));
  expect(await next()).toBe("added");
});

test("an idle watch fails when sync finds that the store has failed", async () => {
  await using store = await open(driver);
  const next = await watching(store);
  driver.sync = () => Promise.reject(new StoreFailedError("the table was dropped"));
  await driver.clock.move(feedTimeoutMs);
  expect(store.diagnostics().state).toBe("failed");
  expect(await failure(next())).toMatchObject(unavailable);
});

test("a write gets a reload if a new connection misses it", async () => {
  await using store = await open(driver);
  await driver.send(cut);
  const applying = store.apply("native", body("a"));
  driver.entries = [entry("a")];
  await driver.clock.move(feedTimeoutMs);
  expect(await applying).toMatchObject({ operation: "created" });
});

test("a write whose reply arrives during an outage fails at once", async () => {
  await using store = await open(driver);
  driver.put = () => driver.delay(feedTimeoutMs + 100).then(() => ({ position: 1n }));
  const applying = failure(store.apply("native", body("a")));
  driver.onConnect = hang;
  await driver.send(cut);
  await driver.clock.move(feedTimeoutMs + 100);
  expect(await applying).toMatchObject({ code: "unavailable", outcome: "unknown" });
});

test("after a stall, reads are refused until a connection delivers", async () => {
  delete driver.sync;
  await using store = await open(driver);
  const applying = failure(store.apply("native", body("a")));
  await driver.clock.move(feedTimeoutMs + 100);
  await applying;
  expect(await failure(names(store))).toMatchObject(unavailable);
  await driver.send(putAt(1n, "a"));
  expect(await names(store)).toEqual(["a"]);
});

test("an outage that hid a restore ends when the stream has delivered all of it", async () => {
  await using store = await open(driver);
  driver.replaceAll = async () => ({ position: (driver.head = 2n) });
  const restoring = store.restore(await store.snapshot());
  await driver.clock.move(feedTimeoutMs + 100);
  await restoring;
  await driver.send(putAt(1n, "a"));
  await driver.send(putAt(2n, "b"));
  expect(await names(store)).toEqual(["a", "b"]);
});

test("a restore whose reply arrives during an outage gets a reload if the stream misses it", async () => {
  await using store = await open(driver);
  driver.replaceAll = () =>
    driver.delay(feedTimeoutMs + 100).then(() => ({ position: ++driver.head }));
  const restoring = store.restore(await store.snapshot());
  driver.onConnect = refuse;
  await driver.send(cut);
  await driver.clock.move(feedTimeoutMs + 100);
  await restoring;
  driver.onConnect = () => {};
  await driver.clock.move(2 * feedTimeoutMs);
  expect(await names(store)).toEqual([]);
});

test("a stream that connects after close is released", async () => {
  const store = await open(driver);
  const release = vi.fn<() => Promise<never>>();
  const stream = { [Symbol.asyncIterator]: () => ({ next: hang, return: release }) };
  driver.changes = () => driver.delay(100).then(() => stream);
  await driver.send(cut);
  await closeInTime(store, driver.clock);
  expect(release).toHaveBeenCalledOnce();
});

test("close leaves no timer that would keep the process running", async () => {
  const { clock } = driver;
  const [set, clear] = [vi.spyOn(clock, "setTimeout"), vi.spyOn(clock, "clearTimeout")];
  const store = await open(driver);
  await watching(store);
  await driver.send(cut);
  driver.head++;
  const listing = failure(names(store));
  await settle();
  await store.close();
  await listing;
  const cleared = new Set(clear.mock.calls.flat());
  expect(set.mock.results.filter(({ value }) => !cleared.has(value))).toEqual([]);
});

test("a watch survives idle connections that end cleanly after a cut", async () => {
  await using store = await open(driver);
  const next = await watching(store);
  driver.onConnect = () => driver.delay(feedTimeoutMs / 3.5);
  for (const step of [cut, "end", "end", "end", "end"] as const) {
    await driver.send(step);
    await driver.clock.move(feedTimeoutMs / 3.5);
  }
  await driver.send(putAt(++driver.head, "a"));
  expect(await next()).toBe("added");
});

test("an outage of a stream that had worked ends as soon as it connects", async () => {
  await using store = await open(driver);
  await driver.send(cut);
  await driver.send(putAt(++driver.head, "a"));
  driver.onConnect = refuse;
  await driver.send(cut);
  await driver.clock.move(2 * feedTimeoutMs);
  driver.onConnect = () => {};
  await driver.clock.move(feedTimeoutMs / 4);
  expect(await names(store)).toEqual(["a"]);
});

test("a reconnect is not cut short by a sync that fails meanwhile", async () => {
  await using store = await open(driver);
  const next = await watching(store);
  driver.sync = () => driver.delay(feedTimeoutMs / 2).then(unreachable);
  await driver.clock.move(feedTimeoutMs);
  driver.onConnect = () => driver.delay(0.9 * feedTimeoutMs);
  await driver.send(cut);
  await driver.clock.move(feedTimeoutMs);
  await driver.send(putAt(1n, "a"));
  expect(await next()).toBe("added");
});
