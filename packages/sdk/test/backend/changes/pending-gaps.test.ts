/** A gap leads to a reload, whatever ends its connection first. */

import type { FeedEvent } from "@engenho/sdk";
import { beforeEach, describe, expect, test, vi } from "vitest";
import { RollbackError } from "../../../src/backend/changes/rollback.ts";
import { failure, settle } from "../support.ts";
import {
  compaction,
  entry,
  feedTimeoutMs,
  names,
  open,
  refuse,
  rollback,
  ScriptedDriver,
} from "./scripted-driver.ts";
import { yielding } from "./support.ts";

let driver: ScriptedDriver;
beforeEach(() => void (driver = new ScriptedDriver()));

describe.for([compaction, rollback])("a gap because the log was $reason", (gap) => {
  test("is reloaded although sync fails during the pause before the reload", async () => {
    await using store = await open(driver);
    driver.isConsistent = false;
    const target = Promise.withResolvers<bigint>();
    await driver.send(gap);
    vi.spyOn(driver, "sync").mockReturnValueOnce(target.promise);
    await driver.send(gap);
    driver.entries = [entry("new")];
    await driver.send(gap);
    target.reject(new Error("connection refused"));
    await driver.clock.move(1_000);
    expect(await names(store)).toEqual(["new"]);
  });

  test.for([
    { how: "throws", cleanUp: refuse },
    { how: "hangs", cleanUp: () => driver.delay(2 * feedTimeoutMs) },
  ])("is reloaded although the stream's clean-up $how", async ({ cleanUp }) => {
    async function* stream(): AsyncGenerator<FeedEvent> {
      try {
        driver.entries = [entry("new")];
        yield await driver.delay(10).then(() => gap);
      } finally {
        await cleanUp();
      }
    }
    vi.spyOn(driver, "changes").mockResolvedValueOnce(stream());
    await using store = await open(driver);
    await driver.clock.move(3 * feedTimeoutMs);
    expect(store.resourceCount()).toBe(1);
  });

  test("causes few loads if it never ends, and sync fails", async () => {
    await using store = await open(driver);
    driver.isConsistent = false;
    driver.changes = (_, signal) => driver.delay(200).then(() => yielding([gap], signal));
    driver.sync = () => driver.delay(50).then(refuse);
    await driver.send(gap);
    await driver.clock.move(60_000);
    expect(driver.loads).toBeGreaterThan(10);
    expect(driver.loads).toBeLessThan(40);
    const [error] = await Promise.all([failure(names(store)), driver.clock.move(200)]);
    expect(error.code).toBe("unavailable");
  });
});

test("a driver that reconnects only in changes recovers from a failed reload", async () => {
  await using store = await open(driver);
  driver.entries = [entry("new")];
  driver.onLoad = refuse;
  driver.onConnect = () => void (driver.onLoad = () => {});
  await driver.send(compaction);
  await driver.clock.move(100);
  await driver.send(compaction);
  expect(store.resourceCount()).toBe(1);
});

test("a load from before a rollback is not shown while repeated gaps delay the reload", async () => {
  await using store = await open(driver);
  driver.isConsistent = false;
  const target = Promise.withResolvers<bigint>();
  await driver.send(compaction);
  vi.spyOn(driver, "sync").mockReturnValueOnce(target.promise);
  driver.entries = [entry("lost")];
  await driver.send(compaction);
  driver.entries = [];
  await driver.send(rollback);
  target.resolve(0n);
  const listed = names(store);
  await settle();
  await driver.clock.move(1_000);
  expect(await listed).toEqual([]);
});

test("a rollback that a read finds ends the pause before a reload", async () => {
  await using store = await open(driver);
  await driver.send(compaction);
  await driver.send(compaction);
  await driver.send(compaction);
  driver.sync = vi
    .fn<() => Promise<bigint>>(async () => 0n)
    .mockRejectedValueOnce(new RollbackError("restored"));
  driver.entries = [entry("restored")];
  const listed = names(store);
  await driver.clock.move(50);
  expect(store.resourceCount()).toBe(1);
  expect(await listed).toEqual(["restored"]);
});
