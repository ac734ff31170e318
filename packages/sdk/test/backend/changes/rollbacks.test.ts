/** After a system has lost writes, no call reports them as stored. */

import { type FeedEvent } from "@engenho/sdk";
import { beforeEach, expect, test, vi } from "vitest";
import { RollbackError } from "../../../src/backend/changes/rollback.ts";
import { body, failure, ref, settle } from "../support.ts";
import {
  compaction,
  entry,
  feedTimeoutMs,
  names,
  open,
  putAt,
  refuse,
  rollback,
  ScriptedDriver,
} from "./scripted-driver.ts";

let driver: ScriptedDriver;
beforeEach(() => void (driver = new ScriptedDriver()));

const unknown = { code: "unavailable", outcome: "unknown" };

test("a delete that the system has lost does not succeed", async () => {
  driver.entries = [entry("a")];
  await using store = await open(driver);
  const deleting = failure(store.delete(ref("a")));
  await driver.send(rollback);
  expect(await deleting).toMatchObject(unknown);
});

test("a lost apply does not succeed because another write has got its revision", async () => {
  await using store = await open(driver);
  const applying = failure(store.apply("native", body("a", "ours")));
  driver.entries = [entry("a", "theirs")];
  await driver.send(rollback);
  expect(await applying).toMatchObject(unknown);
});

test("a restore that the system has lost does not succeed", async () => {
  await using store = await open(driver);
  const restoring = failure(store.restore(await store.snapshot()));
  await driver.send(rollback);
  expect(await restoring).toMatchObject(unknown);
});

test("a read that a rollback interrupts includes the writes of the new history", async () => {
  await using store = await open(driver);
  driver.head = 5n;
  const listed = names(store);
  await settle();
  driver.head = 1n;
  driver.onLoad = () => void (driver.head = 2n);
  await driver.send(rollback);
  await driver.send(putAt(2n, "new"));
  expect(await listed).toEqual(["new"]);
});

test("a rollback that is reported only once is not forgotten when the reload fails", async () => {
  driver.entries = [entry("lost")];
  await using store = await open(driver);
  driver.entries = [];
  driver.onLoad = refuse;
  await driver.send(rollback);
  driver.onLoad = () => {};
  await driver.clock.move(1_000);
  expect(store.resourceCount()).toBe(0);
});

test("after a rollback, changes is called only when a load has succeeded", async () => {
  driver.entries = [entry("lost")];
  await using store = await open(driver);
  driver.entries = [entry("kept")];
  driver.onLoad = refuse;
  await driver.send(rollback);
  await driver.clock.move(3 * feedTimeoutMs);
  expect(driver.connections).toBe(1);
  expect(await failure(names(store))).toMatchObject({ code: "unavailable" });
  driver.onLoad = () => {};
  await driver.clock.move(feedTimeoutMs);
  expect(await names(store)).toEqual(["kept"]);
  expect(driver.connections).toBe(2);
});

test("a lost write does not succeed between two attempts to reload", async () => {
  await using store = await open(driver);
  driver.put = () => driver.delay(10).then(() => ({ position: 1n, previous: 0n }));
  const applying = failure(store.apply("native", body("lost")));
  driver.onLoad = refuse;
  await driver.send(rollback);
  await driver.clock.move(10);
  driver.onLoad = () => {};
  await driver.clock.move(1_000);
  expect(await applying).toMatchObject(unknown);
});

test("a read notices the loss of a write that the stream never delivered", async () => {
  await using store = await open(driver);
  driver.put = async () => ({ position: 1n, previous: 0n });
  await store.apply("native", body("lost"));
  expect(await failure(names(store))).toMatchObject({ code: "unavailable" });
  await driver.clock.move(100);
  expect(await names(store)).toEqual([]);
});

test("reads during a reload neither restart it nor see the lost history", async () => {
  await using store = await open(driver);
  await driver.send(putAt(1n, "lost"));
  driver.onLoad = () => driver.delay(1_000);
  for (let read = 0; read < 3; read++) {
    await failure(names(store));
    await driver.clock.move(100);
  }
  driver.head = 1n;
  const listed = names(store);
  await driver.clock.move(1_000);
  await driver.send(putAt(1n, "new"));
  expect([await listed, driver.loads]).toEqual([["new"], 2]);
});

test("a late event of an abandoned connection does not bring a lost write back", async () => {
  async function* ignoringAbort(): AsyncGenerator<FeedEvent> {
    yield putAt(1n, "lost");
    await driver.delay(1_000);
    yield putAt(2n, "late");
  }
  vi.spyOn(driver, "changes").mockResolvedValueOnce(ignoringAbort());
  await using store = await open(driver);
  await settle();
  await failure(names(store));
  await driver.clock.move(1_000);
  expect(store.resourceCount()).toBe(0);
});

test("a store does not keep reloading for a position that the system has lost", async () => {
  driver.head = 5n;
  await using store = await open(driver);
  await names(store);
  driver.head = 1n;
  await driver.send(rollback);
  await driver.clock.move(3 * feedTimeoutMs);
  expect(driver.loads).toBe(2);
});

test("a reply of sync that an event overtakes is not a rollback", async () => {
  await using store = await open(driver);
  await driver.send(putAt(1n, "a"));
  driver.sync = () => driver.send(putAt(2n, "b")).then(() => 1n);
  expect(await names(store)).toEqual(["a", "b"]);
});

test("a rollback holds reads back even while repeated gaps delay the reload", async () => {
  driver.entries = [entry("lost")];
  await using store = await open(driver);
  await driver.send(compaction);
  await driver.send(compaction);
  driver.entries = [];
  await driver.send(rollback);
  const listed = names(store);
  await driver.clock.move(1_000);
  expect(await listed).toEqual([]);
});

test("a rollback that only sync reports reloads the store before the read returns", async () => {
  driver.entries = [entry("lost")];
  await using store = await open(driver);
  driver.entries = [];
  // The SQL block reports a restored backup in this way.
  driver.sync = vi
    .fn<() => Promise<bigint>>(async () => 0n)
    .mockRejectedValueOnce(new RollbackError("restored"));
  expect(await names(store)).toEqual([]);
});
