/** Drivers with `syncResource`, the cheaper `sync` for one resource. */

import type { StoreBackend } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { expect, test } from "vitest";
import { Gate } from "../map-driver.ts";
import { body, failure, open, ref, settle } from "../support.ts";
import { SharedSystem, SystemDriver } from "./shared-system.ts";

/**
 * A system in which other clients wrote `a`, `b` and `c`, and a driver whose stream is now blocked.
 */
async function behind(): Promise<{
  readonly driver: SystemDriver;
  readonly backend: StoreBackend;
  readonly feed: Gate;
  readonly clock: ManualClock;
}> {
  const driver = new SystemDriver(new SharedSystem(), { hasSyncResource: true });
  for (const name of "abc") driver.system.put(ref(name), body(name));
  const clock = new ManualClock();
  const backend = await open(driver, clock);
  const feed = new Gate();
  driver.at = (stage) => (stage === "event" ? feed.passed : undefined);
  return { driver, backend, feed, clock };
}

test("get syncs only its own resource and does not wait for other changes", async () => {
  const { driver, backend, feed } = await behind();
  await using store = backend;
  driver.system.put(ref("b"), body("b", "2"));
  expect((await store.get(ref("a"), "native")).body).toEqual(body("a"));
  let isAnswered = false;
  const changed = store.get(ref("b"), "native").finally(() => (isAnswered = true));
  await settle();
  expect(isAnswered).toBe(false);
  feed.open();
  expect((await changed).body).toEqual(body("b", "2"));
  expect(driver.syncCalls).toEqual(["a", "b"]);
});

test("a resource that another client removed is not found, even while lists still show it", async () => {
  const { driver, backend, feed, clock } = await behind();
  await using store = backend;
  driver.system.remove(ref("a"));
  expect(await failure(store.get(ref("a"), "native"))).toMatchObject({ code: "not_found" });
  // The driver reports a conflict, and the SDK checks again after a pause.
  const [deletion] = await Promise.all([failure(store.delete(ref("a"))), clock.move(10)]);
  expect(deletion).toMatchObject({ code: "not_found" });
  const same = store.apply("native", body("a"));
  await settle();
  expect(driver.system.head).toBe(5);
  expect(store.resourceCount()).toBe(3);
  feed.open();
  expect(await same).toMatchObject({ operation: "created", revision: "s-5" });
});

test("a rejected or unchanged write syncs only its own resource", async () => {
  const { driver, backend } = await behind();
  await using store = backend;
  expect(await store.apply("native", body("a"))).toMatchObject({ operation: "unchanged" });
  const creation = store.apply("native", body("b", "2"), { ifRevision: "absent" });
  expect(await failure(creation)).toMatchObject({ code: "conflict", outcome: "none" });
  expect(await failure(store.delete(ref("d")))).toMatchObject({ code: "not_found" });
  expect(driver.syncCalls).toEqual(["a", "b", "d"]);
});

test("operations on many resources call sync", async () => {
  const { driver, backend } = await behind();
  await using store = backend;
  await store.list("Job", undefined, "native");
  await (await store.watch("Job", undefined, "native")).close();
  await store.snapshot();
  expect(driver.syncCalls).toEqual(["everything", "everything", "everything"]);
});

test("callers that arrive during a syncResource share the next call", async () => {
  const { driver, backend } = await behind();
  await using store = backend;
  const answer = new Gate();
  driver.at = (stage) => (stage === "sync response" ? answer.passed : undefined);
  const reads = [store.get(ref("a"), "native")];
  await settle();
  for (const name of "aaab") reads.push(store.get(ref(name), "native"));
  await settle();
  expect(driver.syncCalls).toEqual(["a", "b"]);
  answer.open();
  await Promise.all(reads);
  expect(driver.syncCalls).toEqual(["a", "b", "a"]);
});

test("beyond the concurrency limit, callers share one sync", async () => {
  const driver = new SystemDriver(new SharedSystem(), { hasSyncResource: true });
  for (const name of "abcd") driver.system.put(ref(name), body(name));
  await using store = await open(Object.assign(driver, { maxConcurrentWrites: 2 }));
  await Promise.all([..."abcd"].map((name) => store.get(ref(name), "native")));
  expect(driver.syncCalls).toEqual(["a", "b", "everything"]);
});

test("a corrupt resource stays corrupt until the stream reports its removal", async () => {
  const { driver, backend, feed } = await behind();
  await using store = backend;
  feed.open();
  driver.system.put(ref("a"), Uint8Array.of(1, 2, 3));
  expect(await failure(store.get(ref("a"), "native"))).toMatchObject({ code: "corrupt" });
  driver.system.remove(ref("a"));
  expect(await failure(store.get(ref("a"), "native"))).toMatchObject({ code: "not_found" });
});

test("an invalid position is reported as a driver error", async () => {
  const { driver, backend } = await behind();
  await using store = backend;
  driver.syncResource = async () => 1 as never;
  const error = await failure(store.get(ref("a"), "native"));
  expect(error).toMatchObject({ code: "internal", outcome: "none" });
  expect(error.reason).toContain("driver.syncResource must provide a position");
});

test("syncResource without sync is rejected", async () => {
  const driver = new SystemDriver(new SharedSystem(), { hasSync: false });
  driver.syncResource = async () => undefined;
  await expect(open(driver)).rejects.toThrow("driver.syncResource requires driver.sync");
});

test("a corrupt entry that another client removed is not found, although the stream lags", async () => {
  const driver = new SystemDriver(new SharedSystem(), { hasSyncResource: true });
  driver.system.put(ref("a"), Uint8Array.of(1, 2, 3));
  await using store = await open(driver);
  expect((await failure(store.get(ref("a"), "native"))).code).toBe("corrupt");
  const feed = new Gate();
  driver.at = (stage) => (stage === "event" ? feed.passed : undefined);
  driver.system.remove(ref("a"));
  const read = failure(store.get(ref("a"), "native"));
  await settle();
  feed.open();
  expect((await read).code).toBe("not_found");
});
