/** A handle catches up although a reply takes longer than `feedTimeoutMs`. */

import { BackendError, createBackend, type StoreBackend } from "@engenho/sdk";
import { reportProgress } from "@engenho/sdk/internal";
import { ManualClock } from "@engenho/testbed";
import { beforeEach, expect, test } from "vitest";
import { Gate } from "../map-driver.ts";
import { body, failure, ref, settle } from "../support.ts";
import { SharedSystem, SystemDriver } from "./shared-system.ts";
import { eventsOf } from "./support.ts";

const feedTimeoutMs = 10_000;

let clock: ManualClock;
let driver: SystemDriver;
let arrival: Gate;
let streams: AbortSignal[];
beforeEach(() => {
  clock = new ManualClock();
  driver = new SystemDriver(new SharedSystem());
  arrival = new Gate();
  streams = [];
});

/** Events are held back until `arrival` opens. */
function open(): Promise<StoreBackend> {
  const changes = driver.changes.bind(driver);
  driver.changes = (from, signal) => {
    streams.push(signal);
    return changes(from, signal);
  };
  driver.at = (stage) => (stage === "event" ? arrival.passed : undefined);
  return createBackend(driver, { name: "test", clock, feedTimeoutMs });
}

async function receiveForAMinute(signal: AbortSignal | undefined): Promise<void> {
  for (let second = 0; second < 60; second++) {
    await clock.move(1_000);
    reportProgress(signal);
  }
}

test("a read waits for an event that is still arriving", async () => {
  await using store = await open();
  driver.system.put(ref("a"), body("a"));
  const read = store.get(ref("a"), "native");
  await receiveForAMinute(streams[0]);
  arrival.open();
  expect((await read).body).toEqual(body("a"));
});

test("a read fails once that event has stopped arriving", async () => {
  await using store = await open();
  driver.system.put(ref("a"), body("a"));
  const read = failure(store.get(ref("a"), "native"));
  await receiveForAMinute(streams[0]);
  await clock.move(feedTimeoutMs);
  arrival.open();
  expect((await read).code).toBe("unavailable");
});

test.for(["succeeds", "times out"])("a watch keeps such a stream if sync %s", async (sync) => {
  await using store = await open();
  const next = await eventsOf(store);
  await next();
  if (sync === "times out") {
    driver.sync = async () => {
      await new Promise<void>((resolve) => clock.setTimeout(resolve, 5_000));
      throw new BackendError("timeout", "no reply");
    };
  }
  driver.system.put(ref("a"), body("a"));
  await receiveForAMinute(streams[0]);
  arrival.open();
  expect(await next()).toMatchObject({ type: "added" });
  expect(streams).toHaveLength(1);
});

test("a read waits for a sync whose reply is still arriving", async () => {
  await using store = await open();
  let syncing: AbortSignal | undefined;
  driver.sync = async (signal?: AbortSignal) => {
    syncing = signal;
    await arrival.passed;
    return 0n;
  };
  const read = store.list("Job", undefined, "native");
  await settle();
  await receiveForAMinute(syncing);
  arrival.open();
  expect((await read).items).toEqual([]);
});
