/** Writes that keep losing races, and concurrent writes that wait. */

import { BackendError, encodeEnvelope, referenceKey } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { expect, test } from "vitest";
import { Gate } from "../map-driver.ts";
import { body, failure, open, ref, settle } from "../support.ts";
import { SharedSystem, SystemDriver } from "./shared-system.ts";
import { until } from "./support.ts";

/** Awaits a write while advancing the clock through its back-off, half a second in total. */
async function endOf<T>(write: Promise<T>, clock: ManualClock): Promise<T> {
  const [result] = await Promise.all([write, clock.move(500)]);
  return result;
}

/** Makes another client write this resource before each of the driver's requests. */
function overtaken(driver: SystemDriver, name: string): void {
  let count = 0;
  driver.at = (stage) => {
    if (stage === "request") driver.system.put(ref(name), body(name, `theirs ${count++}`));
  };
}

test("an unconditional apply eventually wins", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const clock = new ManualClock();
  await using backend = await open(driver, clock);
  overtaken(driver, "a");
  const write = backend.apply("native", body("a", "ours"));
  expect(await endOf(write, clock)).toMatchObject({ operation: "replaced" });
  expect(driver.expectations).toHaveLength(8);
  expect(driver.expectations.at(-1)).toBeUndefined();
  expect((await backend.get(ref("a"), "native")).body).toEqual(body("a", "ours"));
});

test("an unconditional delete eventually wins", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const clock = new ManualClock();
  await using backend = await open(driver, clock);
  await backend.apply("native", body("a"));
  overtaken(driver, "a");
  await endOf(backend.delete(ref("a")), clock);
  expect(driver.system.state.has(referenceKey(ref("a")))).toBe(false);
});

test("an apply that finally wins reports the state that it replaced, not the cached one", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const clock = new ManualClock();
  await using backend = await open(driver, clock);
  const put = driver.put.bind(driver);
  driver.put = async (entry, expected) => {
    driver.system.put(ref("a"), body("a", "theirs"));
    if (expected === undefined) return { ...(await put(entry, expected)), replaced: true };
    driver.system.remove(ref("a"));
    throw new BackendError("conflict", "something is there");
  };
  const write = backend.apply("native", body("a"));
  expect(await endOf(write, clock)).toMatchObject({ operation: "replaced" });
});

test("a delete that finally finds nothing is not_found", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const clock = new ManualClock();
  await using backend = await open(driver, clock);
  await backend.apply("native", body("a"));
  const remove = driver.remove.bind(driver);
  let count = 0;
  driver.remove = async (at, expected) => {
    if (expected === undefined) {
      driver.system.remove(at);
      return { ...(await remove(at, expected)), replaced: false };
    }
    driver.system.put(at, body("a", `theirs ${count++}`));
    throw new BackendError("conflict", "it is another");
  };
  const error = await endOf(failure(backend.delete(ref("a"))), clock);
  expect(error).toMatchObject({ code: "not_found", outcome: "none" });
});

test("a conditional write that keeps losing races is a retryable conflict", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const clock = new ManualClock();
  await using backend = await open(driver, clock);
  let puts = 0;
  driver.put = async () => {
    puts++;
    // Created and deleted again, so that the condition holds whenever it is checked.
    driver.system.put(ref("a"), body("a", "theirs"));
    driver.system.remove(ref("a"));
    throw new BackendError("conflict", "something is there");
  };
  const write = backend.apply("native", body("a"), { ifRevision: "absent" });
  const error = await endOf(failure(write), clock);
  expect(error).toMatchObject({ code: "conflict", outcome: "none", retryable: true });
  expect(puts).toBe(8);
});

test("changes to other resources do not cause a retry", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  let puts = 0;
  driver.put = async () => {
    puts++;
    driver.system.put(ref("other"), body("other"));
    driver.system.remove(ref("other"));
    throw new BackendError("conflict", "another client owns the object");
  };
  expect(await failure(backend.apply("native", body("a")))).toMatchObject({
    code: "conflict",
    retryable: false,
  });
  expect(puts).toBe(1);
});

test("writes that wait for the stream free their slot, and the concurrency limit holds", async () => {
  const driver = new SystemDriver(new SharedSystem());
  Object.assign(driver, { maxConcurrentWrites: 2 });
  await using backend = await open(driver);
  const events = new Gate();
  let running = 0;
  let most = 0;
  driver.at = async (stage) => {
    if (stage === "event") await events.passed;
    if (stage === "request") most = Math.max(most, ++running);
    if (stage === "response") {
      await settle();
      running--;
    }
  };
  const names = ["a", "b", "c", "d", "e"];
  const writes = names.map((name) => backend.apply("native", body(name)));
  await until(() => driver.system.head === names.length);
  events.open();
  await Promise.all(writes);
  expect(most).toBe(2);
});

test("concurrent indeterminate writes share one load without sync", async () => {
  const driver = new SystemDriver(new SharedSystem(), { hasSync: false });
  await using backend = await open(driver);
  const watch = await backend.watch("Job", undefined, "native");
  driver.at = (stage) => {
    if (stage === "response") throw new Error("connection lost");
  };
  const names = Array.from({ length: 50 }, (_, index) => `n${index}`);
  await Promise.all(names.map((name) => failure(backend.apply("native", body(name)))));
  driver.at = () => {};
  const again = names.map((name) => backend.apply("native", body(name)));
  for (const result of await Promise.all(again))
    expect(result).toMatchObject({ operation: "unchanged" });
  expect(driver.loads).toBeLessThanOrEqual(3);
  await watch.close();
  for await (const event of watch) expect(event.type).not.toBe("reset");
});

test("a stream that always has an event ready does not starve the event loop", async () => {
  const driver = new SystemDriver(new SharedSystem());
  let received = 0n;
  driver.changes = async () =>
    (async function* () {
      while (received < 5_000n) {
        const envelope = encodeEnvelope({ ref: ref("a"), payload: new Uint8Array() });
        const entry = { ref: ref("a"), envelope, revision: `r${received}` as never };
        yield { type: "changes", position: ++received, changes: [{ type: "put", entry }] };
      }
      await new Promise(() => {});
    })();
  await using _ = await open(driver);
  let turns = 0;
  for (; received < 5_000n; turns++) await new Promise((resolve) => setImmediate(resolve));
  expect(turns).toBeGreaterThan(5);
});
