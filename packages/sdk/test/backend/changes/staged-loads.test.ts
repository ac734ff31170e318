/** What can happen between the start of a load and the moment when readers see it. */

import { type StoreChange } from "@engenho/sdk";
import { beforeEach, expect, test } from "vitest";
import { body, failure } from "../support.ts";
import {
  compaction,
  entry,
  feedTimeoutMs,
  hang,
  names,
  open,
  putAt,
  ScriptedDriver,
} from "./scripted-driver.ts";

let driver: ScriptedDriver;
beforeEach(() => void (driver = new ScriptedDriver()));

/** From now on, each load needs the stream to replay up to this position. */
function overlapWithWrites(target: bigint): void {
  driver.isConsistent = false;
  driver.sync = async () => target;
}

test("an open waits for as long as the stream advances", async () => {
  overlapWithWrites(20n);
  const opening = open(driver);
  for (let position = 1n; position <= 20n; position++) {
    await driver.clock.move(feedTimeoutMs / 10);
    await driver.send(putAt(position, `job-${position}`));
  }
  await using store = await opening;
  expect(await names(store)).toHaveLength(20);
});

test("an open ends when the driver fails during the replay", async () => {
  overlapWithWrites(2n);
  const opening = failure(open(driver));
  await driver.send(putAt(1n, "a"));
  driver.failure.abort(new Error("the lease was lost"));
  expect(await opening).toMatchObject({ code: "unavailable" });
});

test("a driver that fails during the first load is not asked for a stream", async () => {
  driver.onLoad = () => driver.failure.abort(new Error("the lease was lost"));
  expect(await failure(open(driver))).toMatchObject({ code: "unavailable" });
  expect(driver.connections).toBe(0);
});

test.each([
  { field: "ref.kind", change: { type: "remove", ref: { name: "a" } } },
  { field: "ref.name", change: { type: "remove", ref: { kind: "Job" } } },
  { field: "ref.kind", change: { type: "put", entry: { ...entry("a"), ref: { name: "a" } } } },
])("a $change.type without $field is refused, and not lost", async ({ field, change }) => {
  overlapWithWrites(1n);
  const opening = failure(open(driver));
  await driver.send({ type: "changes", position: 1n, changes: [change as StoreChange] });
  expect((await opening).reason).toContain(`${field} from driver.changes`);
});

test("a load that overlapped with writes stays hidden after a second gap too", async () => {
  await using store = await open(driver);
  overlapWithWrites(1n);
  driver.entries = [entry("a")];
  await driver.send(compaction);
  await driver.send(compaction);
  await driver.clock.move(100);
  expect([driver.loads, store.resourceCount()]).toEqual([3, 0]);
  await driver.send(putAt(1n, "b"));
  expect(await names(store)).toEqual(["a", "b"]);
});

test("a write is not undone by an earlier load that becomes visible after it", async () => {
  await using store = await open(driver);
  driver.isConsistent = false;
  driver.sync = () => driver.delay(100).then(() => 0n);
  await driver.send(compaction);
  driver.put = async () => ({ position: 1n, previous: 0n });
  const counted = store.apply("native", body("a")).then(async () => {
    await driver.delay(200);
    return store.resourceCount();
  });
  await driver.clock.move(200);
  await driver.send(putAt(1n, "a"));
  await driver.clock.move(200);
  expect(await counted).toBe(1);
});

test("without sync, a store opens although a load takes longer than feedTimeoutMs", async () => {
  delete driver.sync;
  driver.isConsistent = false;
  driver.onLoad = () => driver.delay(2 * feedTimeoutMs);
  const opening = open(driver);
  await driver.clock.move(4 * feedTimeoutMs);
  await using store = await opening;
  expect(await names(store)).toEqual([]);
});

test("without sync, a gap during an open neither overlaps loads nor shows the first", async () => {
  delete driver.sync;
  driver.isConsistent = false;
  driver.onLoad = () => driver.delay(100);
  const listed = open(driver).then(async (opened) => {
    await using store = opened;
    return await names(store);
  });
  await driver.clock.move(100);
  driver.head = 1n;
  driver.entries = [entry("a")];
  await driver.send(compaction);
  expect(driver.loads).toBe(2);
  await driver.clock.move(200);
  expect(await listed).toEqual(["a"]);
});

test("a restore that outlasts feedTimeoutMs returns once readers see it", async () => {
  await using store = await open(driver);
  driver.replaceAll = () => driver.delay(feedTimeoutMs).then(() => ({ position: 1n }));
  const listed = store.restore(await store.snapshot()).then(() => names(store));
  await driver.clock.move(feedTimeoutMs);
  driver.isConsistent = false;
  driver.onConnect = () => driver.delay(1.5 * feedTimeoutMs);
  await driver.send(compaction);
  driver.onConnect = () => {};
  driver.head = 1n;
  await driver.clock.move(feedTimeoutMs + 100);
  await driver.send(putAt(1n, "a"));
  expect(await listed).toEqual(["a"]);
});

test("a restore that waits for a slow reload returns when the store fails", async () => {
  await using store = await open(driver);
  driver.replaceAll = () => driver.delay(feedTimeoutMs).then(() => ({ position: 1n }));
  const restoring = store.restore(await store.snapshot());
  await driver.clock.move(feedTimeoutMs);
  driver.isConsistent = false;
  driver.onConnect = hang;
  await driver.send(compaction);
  await driver.clock.move(2 * feedTimeoutMs);
  driver.failure.abort(new Error("the lease was lost"));
  await expect(restoring).resolves.toBeUndefined();
});

test("an open ends if a gap follows every load", async () => {
  overlapWithWrites(1n);
  const opening = failure(open(driver));
  for (let count = 0; count < 60; count++) {
    await driver.send(compaction);
    await driver.clock.move(feedTimeoutMs / 20);
  }
  expect(await opening).toMatchObject({ code: "unavailable" });
});
