/** Writes that race with other clients: their results and their timing. */

import {
  BackendError,
  createBackend,
  encodeSnapshot,
  type Revision,
  type StoreBackend,
} from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { expect, test } from "vitest";
import { Gate } from "../map-driver.ts";
import { body, closeInTime, failure, open, ref, settle } from "../support.ts";
import { SharedSystem, SystemDriver } from "./shared-system.ts";
import { silence } from "./support.ts";

const text = async (backend: StoreBackend): Promise<string> =>
  new TextDecoder().decode((await backend.get(ref("a"), "native")).body.slice(-1));

test("a driver with changes declares external writes, and read-your-writes without sync", async () => {
  const system = new SharedSystem();
  await using linearizable = await open(new SystemDriver(system));
  expect(linearizable.capabilities).toMatchObject({ externalWrites: true, reads: "linearizable" });
  await using own = await open(new SystemDriver(system, { hasSync: false }));
  expect(own.capabilities).toMatchObject({ externalWrites: true, reads: "read-your-writes" });
});

test("a write resolves when the stream delivers it, with the system's revision", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  const gate = new Gate();
  driver.at = (stage) => (stage === "event" ? gate.passed : undefined);
  let received: unknown;
  const write = backend.apply("native", body("a")).then((result) => (received = result));
  await settle();
  expect(driver.system.head).toBe(1);
  expect([received, backend.resourceCount()]).toEqual([undefined, 0]);
  gate.open();
  expect(await write).toMatchObject({ operation: "created", revision: "s-1" });
  expect(backend.resourceCount()).toBe(1);
});

test("a write that directly follows the visible position is shown at once, with one event", async () => {
  const driver = new SystemDriver(new SharedSystem(), { returnsPrevious: true });
  await using backend = await open(driver);
  await using watch = await backend.watch("Job", undefined, "native");
  const events = watch[Symbol.asyncIterator]();
  await events.next();
  const gate = new Gate();
  driver.at = (stage) => (stage === "event" ? gate.passed : undefined);
  const first = await backend.apply("native", body("a", "1"));
  expect(first).toMatchObject({ operation: "created", revision: "s-1" });
  await backend.delete(ref("a"));
  expect(backend.resourceCount()).toBe(0);
  driver.system.put(ref("b"), body("b", "theirs"));
  const last = backend.apply("native", body("a", "2"));
  await settle();
  expect(backend.resourceCount()).toBe(0);
  gate.open();
  expect(await last).toMatchObject({ operation: "created", revision: "s-4" });
  const received = [];
  for (let i = 0; i < 4; i++) received.push((await events.next()).value);
  expect(received.map((event) => `${event?.type} ${event?.resource?.ref.name}`)).toEqual([
    "added a",
    "deleted a",
    "added b",
    "added a",
  ]);
});

test("an earlier change is delivered before a write and never overwrites it", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  await using watch = await backend.watch("Job", undefined, "native");
  const events = watch[Symbol.asyncIterator]();
  await events.next();
  const gate = new Gate();
  driver.at = (stage) => (stage === "event" ? gate.passed : undefined);
  driver.system.put(ref("a"), body("a", "1"));
  driver.system.remove(ref("a"));
  const write = backend.apply("native", body("a", "2"));
  await settle();
  gate.open();
  expect(await write).toMatchObject({ operation: "created", revision: "s-3" });
  expect(await text(backend)).toBe("2");
  const received = [await events.next(), await events.next(), await events.next()];
  expect(received.map(({ value }) => value?.type)).toEqual(["added", "deleted", "added"]);
});

test("a write that loses a race is planned again against the new state", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const clock = new ManualClock();
  await using backend = await open(driver, clock);
  let isFirst = true;
  driver.at = (stage) => {
    if (stage === "request" && isFirst) driver.system.put(ref("a"), body("a", "theirs"));
    if (stage === "request") isFirst = false;
  };
  const write = backend.apply("native", body("a", "ours"));
  await clock.move(2);
  expect(await write).toMatchObject({ operation: "replaced" });
  expect(driver.expectations).toEqual(["absent", "s-1"]);
});

test("a condition that holds in the cache and not in the system is a conflict", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const clock = new ManualClock();
  await using backend = await open(driver, clock);
  const { revision } = await backend.apply("native", body("a", "1"));
  driver.at = (stage) => {
    if (stage === "request") driver.system.put(ref("a"), body("a", "2"));
  };
  const write = failure(backend.apply("native", body("a", "3"), { ifRevision: revision }));
  await clock.move(2);
  expect(await write).toMatchObject({ code: "conflict", outcome: "none" });
  expect(driver.expectations).toHaveLength(2);
});

test("a stale cache never causes a rejection or an unchanged result", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  const { revision } = await backend.apply("native", body("a", "1"));
  const gate = new Gate();
  driver.at = (stage) => (stage === "event" ? gate.passed : undefined);
  driver.system.put(ref("a"), body("a", "2"));
  const theirs = "s-2" as Revision;
  const same = backend.apply("native", body("a", "1"));
  const other = backend.apply("native", body("a", "3"), { ifRevision: theirs });
  await settle();
  gate.open();
  expect(await same).toMatchObject({ operation: "replaced" });
  expect((await same).revision).not.toBe(revision);
  expect(await failure(other)).toMatchObject({ code: "conflict" });
});

test("a conflict that a stale cache does not explain is returned to the caller", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  driver.at = (stage) => {
    if (stage === "request") throw new BackendError("conflict", "another client owns the object");
  };
  const error = await failure(backend.apply("native", body("a")));
  expect(error).toMatchObject({
    code: "conflict",
    reason: expect.stringContaining("another client"),
  });
});

test("reads are linearizable: they wait for what was acknowledged to others", async () => {
  const system = new SharedSystem();
  const driver = new SystemDriver(system);
  await using backend = await open(driver);
  await using other = await open(new SystemDriver(system));
  const gate = new Gate();
  driver.at = (stage) => (stage === "event" ? gate.passed : undefined);
  await other.apply("native", body("a", "1"));
  const reads = Promise.all([
    backend.get(ref("a"), "native"),
    backend.list("Job", undefined, "native"),
    backend.snapshot(),
  ]);
  await settle();
  gate.open();
  const [resource, list, snapshot] = await reads;
  expect(resource.body).toEqual(body("a", "1"));
  expect(list.items).toHaveLength(1);
  expect(snapshot).toEqual(await other.snapshot());
});

test("concurrent reads share one sync", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  let calls = 0;
  driver.at = (stage) => void (stage === "sync request" && calls++);
  await Promise.all(Array.from({ length: 50 }, () => backend.list("Job", undefined, "native")));
  expect(calls).toBeLessThanOrEqual(2);
});

test("an aborted read stops waiting", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  const gate = new Gate();
  driver.at = (stage) => (stage === "sync response" ? gate.passed : undefined);
  const controller = new AbortController();
  const read = failure(backend.get(ref("a"), "native", { signal: controller.signal }));
  await settle();
  controller.abort();
  expect(await read).toMatchObject({ code: "aborted", outcome: "none" });
  gate.open();
});

test("an indeterminate write is resolved before the next write", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  driver.at = (stage) => {
    if (stage === "response") throw new Error("connection lost");
  };
  expect(await failure(backend.apply("native", body("a", "1")))).toMatchObject({
    outcome: "unknown",
  });
  driver.at = () => {};
  expect(await backend.apply("native", body("a", "1"))).toMatchObject({ operation: "unchanged" });
});

test("a write that may still arrive is fenced by writing the same bytes again", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  const { revision } = await backend.apply("native", body("a", "1"));
  const gate = new Gate();
  driver.isSlow = () => true;
  driver.at = (stage) => (stage === "late" ? gate.passed : undefined);
  expect(await failure(backend.apply("native", body("a", "2")))).toMatchObject({
    outcome: "unknown",
  });
  driver.isSlow = () => false;
  const again = await backend.apply("native", body("a", "1"));
  expect(again).toMatchObject({ operation: "replaced" });
  expect(again.revision).not.toBe(revision);
  gate.open();
  await settle();
  expect([driver.late, await text(backend)]).toEqual([[], "1"]);
  expect(await backend.apply("native", body("a", "1"))).toMatchObject({ operation: "unchanged" });
});

test("without sync, an indeterminate write is resolved from a load's position", async () => {
  const driver = new SystemDriver(new SharedSystem(), { hasSync: false });
  await using backend = await open(driver);
  const gate = new Gate();
  driver.at = (stage) => {
    if (stage === "response") throw new Error("connection lost");
    return stage === "event" ? gate.passed : undefined;
  };
  await failure(backend.apply("native", body("a", "1")));
  const again = backend.apply("native", body("a", "1"));
  await settle();
  gate.open();
  expect(await again).toMatchObject({ operation: "unchanged" });
  expect(driver.loads).toBe(2);
});

test("a put without a position is reported as a driver error", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const put = driver.put.bind(driver);
  driver.put = async (...args) => void (await put(...args)) as never;
  await using backend = await open(driver);
  expect(await failure(backend.apply("native", body("a")))).toMatchObject({
    code: "internal",
    outcome: "unknown",
    reason: expect.stringContaining("driver.put must provide a position"),
  });
});

test("a restore with a concurrent writer causes one reset that includes the other changes", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  await backend.apply("native", body("old"));
  await using watch = await backend.watch("Job", undefined, "native");
  const events = watch[Symbol.asyncIterator]();
  for (let i = 0; i < 2; i++) await events.next();
  let isFirst = true;
  driver.at = (stage) => {
    if (stage === "response" && isFirst) {
      isFirst = false;
      driver.system.put(ref("theirs"), body("theirs"));
    }
  };
  await backend.restore(encodeSnapshot([{ ref: ref("a"), envelope: body("a") }]));
  await settle();
  const received = [];
  for (const _ of "123") received.push((await events.next()).value);
  expect(received.map((event) => event?.type)).toEqual(["reset", "added", "bookmark"]);
  expect([...driver.system.state.values()].map((entry) => entry.ref.name)).toEqual(["a"]);
});

test("close stops the stream and rejects its waiters", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const clock = new ManualClock();
  const backend = await open(driver, clock);
  const gate = new Gate();
  driver.at = (stage) => (stage === "event" ? gate.passed : undefined);
  const write = failure(backend.apply("native", body("a")));
  await settle();
  await closeInTime(backend, clock);
  expect(await write).toMatchObject({ code: "closed", outcome: "unknown" });
  expect([driver.signal?.aborted, driver.isClosed]).toEqual([true, true]);
  gate.open();
});

test("a write that is shown at once moves the position of lists", async () => {
  const driver = new SystemDriver(new SharedSystem(), { returnsPrevious: true });
  driver.changes = async (_, signal) => silence(signal);
  const options = { name: "test", clock: new ManualClock(), positions: { of: () => 1n } };
  await using backend = await createBackend(driver, options);
  await backend.apply("native", body("a"));
  expect(await backend.list("Job", undefined, "native")).toMatchObject({ position: "1" });
});
