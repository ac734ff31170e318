/** A load that overlaps with other clients' writes never shows a state that did not exist. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import { Gate } from "../map-driver.ts";
import { body, failure, open, ref, settle } from "../support.ts";
import { SharedSystem, SystemDriver } from "./shared-system.ts";
import { eventsOf, gap, silence, until } from "./support.ts";

async function names(backend: StoreBackend): Promise<string[]> {
  const { items } = await backend.list("Job", undefined, "native");
  return items.map((item) => item.ref.name);
}

function driverWithA(hasSync = true): SystemDriver {
  const system = new SharedSystem();
  system.put(ref("a"), body("a"));
  return new SystemDriver(system, { hasSync, pagesLoads: true });
}

/**
 * After the next load has read `a`, replaces it with `b`, so that the load contains both although
 * they never existed together. The stream is then blocked until the returned gate opens.
 */
function tearNextLoad(driver: SystemDriver): Gate {
  const events = new Gate();
  let isTorn = false;
  driver.at = (stage) => {
    if (stage === "page" && !isTorn) {
      isTorn = true;
      driver.system.remove(ref("a"));
      driver.system.put(ref("b"), body("b"));
    }
    return stage === "event" && isTorn ? events.passed : undefined;
  };
  return events;
}

/** Makes the stream's next event a gap. */
function trimHistory(system: SharedSystem): void {
  system.compacted = system.put(ref("c"), body("c"));
}

describe.each([true, false])("a torn load (sync: %s)", (hasSync) => {
  test("delays opening until the stream has replayed the concurrent writes", async () => {
    const driver = driverWithA(hasSync);
    const events = tearNextLoad(driver);
    let isOpen = false;
    const opening = open(driver).finally(() => (isOpen = true));
    await settle();
    expect(isOpen).toBe(false);
    events.open();
    await using backend = await opening;
    expect(await names(backend)).toEqual(["b"]);
  });

  test("after a gap is hidden from lists and watches until it is consistent", async () => {
    const driver = driverWithA(hasSync);
    await using backend = await open(driver);
    const next = await eventsOf(backend);
    expect([(await next())?.type, (await next())?.type]).toEqual(["added", "bookmark"]);

    // This list gets its position before the torn load, and is answered after it.
    const response = new Gate();
    const trimmed = new Gate();
    driver.at = (stage) => {
      if (stage === "event") return trimmed.passed;
      return stage === "sync response" ? response.passed : undefined;
    };
    trimHistory(driver.system);
    const listing = names(backend);
    await settle();
    const events = tearNextLoad(driver);
    trimmed.open();
    response.open();
    await until(() => driver.system.state.has("Job\0default\0b"));
    await settle();
    expect(backend.resourceCount()).toBe(1);

    events.open();
    expect(await listing).toEqual(hasSync ? ["b", "c"] : ["a"]);
    expect([await next(), await next(), await next(), await next()]).toMatchObject([
      { type: "reset", reason: "compacted" },
      { type: "added", resource: { ref: ref("b") } },
      { type: "added", resource: { ref: ref("c") } },
      { type: "bookmark" },
    ]);
  });

  test("costs one extra call, unless the driver says that its load is consistent", async () => {
    for (const pagesLoads of [true, false]) {
      const driver = new SystemDriver(new SharedSystem(), { hasSync, pagesLoads });
      await using _ = await open(driver);
      expect(driver.loads + driver.syncCalls.length).toBe(pagesLoads ? 2 : 1);
    }
  });
});

test("a failed sync after a reload is retried", async () => {
  const driver = driverWithA();
  const clock = new ManualClock();
  await using backend = await open(driver, clock);
  let failures = 2;
  driver.at = (stage) => {
    if (stage === "sync request" && failures-- > 0) throw new BackendError("unavailable", "down");
  };
  trimHistory(driver.system);
  await clock.move(1_000);
  expect(failures).toBeLessThan(0);
  expect(backend.resourceCount()).toBe(2);
});

test("opening fails if sync fails, and releases the stream and the driver", async () => {
  const driver = driverWithA();
  driver.sync = () => Promise.reject(new BackendError("unavailable", "no quorum"));
  expect(await failure(open(driver))).toMatchObject({ code: "unavailable", verb: "open" });
  expect([driver.isFreed, driver.isClosed]).toEqual([true, true]);
});

test("opening times out if the stream never replays the concurrent writes", async () => {
  const driver = driverWithA();
  tearNextLoad(driver);
  driver.changes = async (_, signal) => silence(signal);
  const clock = new ManualClock();
  const opening = failure(open(driver, clock));
  await clock.move(10_000);
  expect(await opening).toMatchObject({ code: "unavailable", timeLimit: "feedTimeoutMs" });
});

test("a driver without sync whose every load restarts its stream with a gap still opens", async () => {
  const driver = driverWithA(false);
  let loads = 0n;
  let loaded = new Gate();
  driver.load = async () => {
    loaded.open();
    loaded = new Gate();
    return { entries: driver.system.state.values(), position: ++loads };
  };
  driver.changes = async (from, signal) =>
    (async function* () {
      signal.addEventListener("abort", () => loaded.open());
      if (from === loads) await loaded.passed;
      if (!signal.aborted) yield* gap("restarted");
    })();
  await using backend = await open(driver);
  expect(await names(backend)).toEqual(["a"]);
  expect(loads).toBe(3n);
});
