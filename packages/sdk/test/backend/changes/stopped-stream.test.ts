/** After the change stream has stopped for good, no call waits for it. */

import { BackendError, StoreFailedError } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { expect, test } from "vitest";
import { Gate } from "../map-driver.ts";
import { body, closeInTime, failure, open, ref, settle } from "../support.ts";
import { SharedSystem, SystemDriver } from "./shared-system.ts";
import { eventsOf, until } from "./support.ts";

/** A driver whose stream blocks and then fails, with one read and one write still unanswered. */
async function halfWay(trouble: Error) {
  const driver = new SystemDriver(new SharedSystem());
  const clock = new ManualClock();
  const backend = await open(driver, clock);
  const answers = new Gate();
  const events = new Gate();
  driver.at = async (stage) => {
    if (stage === "sync response" || stage === "response") await answers.passed;
    if (stage !== "event") return;
    await events.passed;
    throw trouble;
  };
  driver.system.put(ref("x"), body("x"));
  const read = failure(backend.get(ref("x"), "native"));
  const write = failure(backend.apply("native", body("y")));
  await settle();
  return { backend, clock, answers, events, read, write };
}

test("a response that arrives after close does not wait for the stream", async () => {
  const { backend, clock, ...rest } = await halfWay(new Error("no connection"));
  const { answers, events, read, write } = rest;
  await closeInTime(backend, clock);
  answers.open();
  expect(await read).toMatchObject({ code: "closed", outcome: "none" });
  expect(await write).toMatchObject({ code: "closed", outcome: "unknown" });
  events.open();
});

test("a response that arrives after the store has failed does not wait for the stream", async () => {
  const failed = new StoreFailedError("another cluster answers");
  const { backend, answers, events, read, write } = await halfWay(failed);
  events.open();
  await settle();
  answers.open();
  expect(await read).toMatchObject({ code: "unavailable", retryable: false, outcome: "none" });
  expect(await write).toMatchObject({ code: "unavailable", outcome: "unknown" });
  await backend.close();
});

test("a sync that throws synchronously fails only its own callers", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const sync = driver.sync as NonNullable<typeof driver.sync>;
  let isDown = true;
  driver.sync = (signal) => {
    if (isDown) throw new BackendError("unavailable", "not connected");
    return sync(signal);
  };
  await using backend = await open(driver);
  expect(await failure(backend.list("Job", undefined, "native"))).toMatchObject({
    code: "unavailable",
    outcome: "none",
  });
  isDown = false;
  expect((await backend.list("Job", undefined, "native")).items).toEqual([]);
});

test("a StoreFailedError from sync fails the store permanently", async () => {
  const driver = new SystemDriver(new SharedSystem());
  driver.sync = async () => {
    throw new StoreFailedError("another cluster answers");
  };
  await using backend = await open(driver);
  const next = await eventsOf(backend).catch(() => undefined);
  expect(next).toBeUndefined();
  expect(await failure(backend.list("Job", undefined, "native"))).toMatchObject({
    code: "unavailable",
    outcome: "none",
    retryable: false,
  });
  expect([backend.diagnostics().state, driver.signal?.aborted]).toEqual(["failed", true]);
});

test("a StoreFailedError from load fails the store, after a gap or an indeterminate write", async () => {
  for (const why of ["gap", "doubt"]) {
    const driver = new SystemDriver(new SharedSystem(), { hasSync: false });
    await using backend = await open(driver);
    driver.at = (stage) => {
      if (stage === "load") throw new StoreFailedError("another cluster answers");
      if (stage === "response") throw new Error("connection lost");
    };
    if (why === "gap") driver.system.compacted = 1;
    await failure(backend.apply("native", body("a")));
    await until(() => backend.diagnostics().state === "failed");
    expect(driver.signal?.aborted).toBe(true);
  }
});

test("a StoreFailedError from put stops the stream and rejects its waiters", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  const events = new Gate();
  driver.at = (stage) => (stage === "event" ? events.passed : undefined);
  const waiting = failure(backend.apply("native", body("a")));
  await settle();
  driver.put = async () => {
    throw new StoreFailedError("fsync failed");
  };
  expect(await failure(backend.apply("native", body("b")))).toMatchObject({
    code: "unavailable",
    outcome: "unknown",
  });
  expect(await waiting).toMatchObject({ code: "unavailable", outcome: "unknown" });
  expect(driver.signal?.aborted).toBe(true);
  events.open();
});

test("no watch outlives its signal, whenever that is aborted", async () => {
  for (let steps = 0; steps < 60; steps++) {
    await using backend = await open(new SystemDriver(new SharedSystem()));
    const controller = new AbortController();
    const { signal } = controller;
    const watch = backend.watch("Job", undefined, "native", { signal }).catch(() => {});
    for (let step = 0; step < steps; step++) await Promise.resolve();
    controller.abort();
    await watch;
    expect([steps, backend.subscriberCount()]).toEqual([steps, 0]);
  }
});
