/** Callers that retry in a tight loop must not prevent recovery. */

import { BackendError, createBackend, type StoreBackend } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";
import { MapDriver } from "../map-driver.ts";
import { body, closeInTime, failure, open, ref } from "../support.ts";
import { SharedSystem, SystemDriver } from "./shared-system.ts";
import { broken, eventsOf } from "./support.ts";

/** A backend in an outage, which lasts until `recover` is called and the stream reconnects. */
async function outOfReach(): Promise<{
  readonly backend: StoreBackend;
  readonly recover: () => void;
}> {
  const clock = new ManualClock();
  const driver = new SystemDriver(new SharedSystem());
  const backend = await open(driver, clock);
  onTestFinished(() => closeInTime(backend, clock));
  const next = await eventsOf(backend);
  await next();
  const stop = broken(driver, "event");
  driver.system.put(ref("a"), body("a"));
  const ended = failure(next());
  await clock.move(10_000);
  expect(await ended).toMatchObject({ code: "unavailable", retryable: true });
  const recover = (): void => {
    stop();
    void clock.move(2_000);
  };
  return { backend, recover };
}

/** Returns a call's error, and whether the event loop turned before it rejected. */
async function failureAfterTurn(call: () => Promise<unknown>): Promise<BackendError> {
  let hasTurned = false;
  setImmediate(() => (hasTurned = true));
  const error = await failure(call());
  expect(hasTurned).toBe(true);
  return error;
}

test.each<[string, (backend: StoreBackend) => Promise<unknown>]>([
  ["apply", (backend) => backend.apply("native", body("a"))],
  ["get", (backend) => backend.get(ref("a"), "native")],
  ["list", (backend) => backend.list("Job", undefined, "native")],
  ["delete", (backend) => backend.delete(ref("a"))],
  ["watch", (backend) => backend.watch("Job", undefined, "native")],
  ["snapshot", (backend) => backend.snapshot()],
  ["restore", (backend) => backend.restore(Uint8Array.of(0x80))],
])("%s rejects after a turn of the event loop during an outage", async (_, call) => {
  const { backend } = await outOfReach();
  expect(await failureAfterTurn(() => call(backend))).toMatchObject({
    retryable: true,
    outcome: "none",
  });
});

test("a tight retry loop lets timers run, and ends when the system recovers", async () => {
  const { backend, recover } = await outOfReach();
  let ticks = 0;
  const timer = setInterval(() => {
    if (++ticks === 3) recover();
  }, 1);
  try {
    // If the SDK did not yield, this loop would never end.
    for (let tries = 1; tries < 20_000; tries++) {
      try {
        await backend.apply("native", body("b"));
        break;
      } catch (error) {
        if (!BackendError.is(error) || !error.retryable) throw error;
      }
    }
  } finally {
    clearInterval(timer);
  }
  expect(ticks).toBeGreaterThanOrEqual(3);
  expect((await backend.get(ref("b"), "native")).ref).toEqual(ref("b"));
});

test("a tight loop of opens lets timers run", async () => {
  const driver = new MapDriver();
  driver.load = () => Promise.reject(new BackendError("unavailable", "not yet"));
  const opening = (): Promise<unknown> => createBackend(driver, { name: "test" });
  expect(await failureAfterTurn(opening)).toMatchObject({ verb: "open", retryable: true });
});

test("concurrent callers are rejected in the same turn", async () => {
  const { backend } = await outOfReach();
  const calls = [backend.get(ref("a"), "native"), backend.apply("native", body("a"))];
  // Otherwise the second rejection would be briefly unhandled, which kills the process.
  for (const call of calls) expect(await failure(call)).toMatchObject({ code: "unavailable" });
});

test("a failed close is not retryable", async () => {
  const driver = new MapDriver();
  driver.close = () => Promise.reject(new BackendError("unavailable", "not now"));
  const backend = await createBackend(driver, { name: "test" });
  for (const _ of "12")
    expect(await failure(backend.close())).toMatchObject({ code: "unavailable", retryable: false });
});
