/** Unresponsive systems: every wait ends at a timeout. */

import { queryObjects } from "node:v8";
import { BackendError, createBackend, type StoreBackend } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { beforeEach, expect, test, vi } from "vitest";
import { PositionWaiters } from "../../../src/backend/changes/position-waiters.ts";
import { Gate } from "../map-driver.ts";
import { body, failure, ref } from "../support.ts";
import { SharedSystem, SystemDriver } from "./shared-system.ts";
import { nothingUntil, silence } from "./support.ts";

const feedTimeoutMs = 10_000;

let clock: ManualClock;
beforeEach(() => void (clock = new ManualClock()));

const open = (driver: SystemDriver): Promise<StoreBackend> =>
  createBackend(driver, { name: "test", clock, feedTimeoutMs });

const pass = (ms: number): Promise<void> => clock.move(ms);
const wait = (ms: number): Promise<void> =>
  new Promise((resolve) => void clock.setTimeout(resolve, ms));

/** The driver ignores its signal. */
async function close(backend: StoreBackend): Promise<void> {
  const closed = backend.close();
  await pass(20_000);
  await closed;
}

test("a sync that never returns times out for its own callers only", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  let hung: AbortSignal | undefined;
  const sync = driver.sync as NonNullable<typeof driver.sync>;
  driver.sync = async (signal) => {
    driver.sync = sync;
    hung = signal;
    return new Promise(() => {});
  };
  const first = failure(backend.list("Job", undefined, "native"));
  await pass(1);
  // Otherwise it would share the next call and wait for twice the timeout.
  const second = failure(backend.list("Job", undefined, "native"));
  await pass(feedTimeoutMs);
  for (const asked of [first, second])
    expect(await asked).toMatchObject({ code: "timeout", outcome: "none", retryable: true });
  expect((await backend.list("Job", undefined, "native")).items).toEqual([]);
  expect(hung?.aborted).toBe(true);
});

test("writes queued behind an indeterminate write share one timeout", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const backend = await open(driver);
  const sync = driver.sync as NonNullable<typeof driver.sync>;
  let asked = 0;
  driver.sync = () => {
    asked++;
    return new Promise(() => {});
  };
  driver.at = (stage) => {
    if (stage === "response") throw new BackendError("timeout", "no answer");
  };
  expect((await failure(backend.apply("native", body("a")))).outcome).toBe("unknown");
  driver.at = () => {};
  const writes = ["1", "2", "3"].map((text) => failure(backend.apply("native", body("a", text))));
  await pass(feedTimeoutMs);
  for (const write of writes)
    expect(await write).toMatchObject({ code: "unavailable", outcome: "none", retryable: true });
  expect(asked).toBe(1);
  driver.sync = sync;
  await backend.apply("native", body("a", "4"));
  await close(backend);
});

test("a failed look-up is remembered only while writes are queued", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const backend = await open(driver);
  const sync = driver.sync as NonNullable<typeof driver.sync>;
  driver.sync = () => Promise.reject(new BackendError("unavailable", "not connected"));
  driver.at = (stage) => {
    if (stage === "response") throw new BackendError("timeout", "no answer");
  };
  const writes = Array.from({ length: 1_000 }, (_, at) =>
    failure(backend.apply("native", body(`n${at}`))).then(({ outcome }) => outcome),
  );
  expect(new Set(await Promise.all(writes))).toEqual(new Set(["unknown"]));
  await pass(feedTimeoutMs);
  writes.length = 0;
  // Node warns that this function is experimental.
  const warning = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const count = queryObjects(BackendError, { format: "count" });
  warning.mockRestore();
  expect(count).toBeLessThan(100);
  [driver.sync, driver.at] = [sync, () => {}];
  await close(backend);
});

test("close does not wait for a sync and starts no new one", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const backend = await open(driver);
  let asked = 0;
  driver.sync = () => {
    asked++;
    return new Promise(() => {});
  };
  const reads = [1, 2].map(() => failure(backend.list("Job", undefined, "native")));
  await pass(1);
  const late = failure(backend.list("Job", undefined, "native"));
  await backend.close();
  for (const read of [...reads, late])
    expect(await read).toMatchObject({ code: "closed", outcome: "none" });
  expect(asked).toBe(1);
});

test("a connection that stalls while a caller waits is replaced", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const changes = driver.changes.bind(driver);
  let dead: AbortSignal | undefined;
  driver.changes = async (_, signal) => {
    dead = signal;
    driver.changes = changes;
    // A half-open connection, which does not even react to its signal.
    return nothingUntil(new Promise(() => {}));
  };
  const backend = await open(driver);
  const write = failure(backend.apply("native", body("a")));
  await pass(feedTimeoutMs - 1);
  expect([dead?.aborted, backend.diagnostics()["feed"]]).toEqual([
    false,
    { following: true, position: "0" },
  ]);
  await pass(1);
  expect(await write).toMatchObject({ code: "unavailable", outcome: "unknown", retryable: true });
  expect(dead?.aborted).toBe(true);
  await pass(100);
  expect((await backend.get(ref("a"), "native")).body).toEqual(body("a"));
  await close(backend);
});

test("waiting for a position that the stream never reaches times out", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const sync = driver.sync as NonNullable<typeof driver.sync>;
  driver.sync = async (signal) => (await sync(signal)) + 5n;
  await using backend = await open(driver);
  const read = failure(backend.list("Job", undefined, "native"));
  await pass(feedTimeoutMs);
  expect(await read).toMatchObject({ code: "unavailable", outcome: "none", retryable: true });
  expect((await read).reason).toMatch(/no event after position 0 /);
});

test("a slow stream does not time out while it advances", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  driver.at = (stage) => (stage === "event" ? wait(9_000) : undefined);
  for (const name of ["x", "y", "z"]) driver.system.put(ref(name), body(name));
  const read = backend.get(ref("z"), "native");
  await pass(27_000);
  expect((await read).body).toEqual(body("z"));
});

test("an idle stream without waiters never times out", async () => {
  const driver = new SystemDriver(new SharedSystem());
  await using backend = await open(driver);
  const first = driver.signal;
  await pass(10 * feedTimeoutMs);
  expect([driver.signal === first, first?.aborted]).toEqual([true, false]);
  expect(backend.diagnostics().lastError).toBeNull();
});

test("a reload that hangs is abandoned and restarted", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const backend = await open(driver);
  const signals: (AbortSignal | undefined)[] = [];
  const load = driver.load.bind(driver);
  driver.load = (signal) => {
    signals.push(signal);
    return signals.length > 1 ? load() : new Promise(() => {});
  };
  driver.system.put(ref("a"), body("a"));
  driver.system.compacted = driver.system.head;
  await pass(1);
  const read = failure(backend.list("Job", undefined, "native"));
  await pass(feedTimeoutMs);
  expect(await read).toMatchObject({ code: "unavailable", outcome: "none" });
  expect(signals[0]?.aborted).toBe(true);
  await pass(100);
  expect((await backend.get(ref("a"), "native")).body).toEqual(body("a"));
  await close(backend);
});

test("the reload timeout doubles after each timeout, and is ten times the last successful load", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const backend = await open(driver);
  const load = driver.load.bind(driver);
  /** How long each load was waited for. */
  const waits: number[] = [];
  let loadMs = 35_000;
  driver.load = async (signal) => {
    const began = clock.now();
    signal?.addEventListener("abort", () => waits.push(clock.now() - began));
    await wait(loadMs);
    return load();
  };
  const lose = async (name: string, ms: number): Promise<void> => {
    driver.system.put(ref(name), body(name));
    driver.system.compacted = driver.system.head;
    await pass(ms);
  };
  await lose("a", 70_000);
  expect(waits).toEqual([feedTimeoutMs, 2 * feedTimeoutMs, loadMs]);
  expect((await backend.get(ref("a"), "native")).body).toEqual(body("a"));
  loadMs = 400_000;
  await lose("b", 360_000);
  expect(waits[3]).toBe(10 * 35_000);
  await pass(loadMs);
  expect((await backend.get(ref("b"), "native")).body).toEqual(body("b"));
  loadMs = 0;
  await lose("c", 100);
  loadMs = 400_000;
  await lose("d", 2 * feedTimeoutMs);
  expect(waits.at(-1)).toBe(feedTimeoutMs);
  await close(backend);
});

test("a connection attempt that hangs is abandoned and retried", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const backend = await open(driver);
  const changes = driver.changes.bind(driver);
  const signals: AbortSignal[] = [];
  driver.changes = (from, signal) => {
    signals.push(signal);
    return signals.length > 1 ? changes(from, signal) : new Promise(() => {});
  };
  driver.at = (stage) => {
    if (stage === "event") throw new Error("no connection");
  };
  driver.system.put(ref("a"), body("a"));
  await pass(100);
  driver.at = () => {};
  const read = failure(backend.get(ref("a"), "native"));
  await pass(feedTimeoutMs);
  expect(await read).toMatchObject({ code: "unavailable", retryable: true });
  await pass(100);
  expect((await backend.get(ref("a"), "native")).body).toEqual(body("a"));
  expect(signals.map(({ aborted }) => aborted)).toEqual([true, false]);
  await close(backend);
});

test("with an infinite timeout, nothing times out", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const backend = await createBackend(driver, { name: "test", clock, feedTimeoutMs: Infinity });
  const gate = new Gate();
  driver.at = (stage) => (stage === "event" ? gate.passed : undefined);
  const write = backend.apply("native", body("a"));
  await pass(1e9);
  gate.open();
  expect(await write).toMatchObject({ operation: "created" });
  await backend.close();
});

test("an aborted waiter is removed", async () => {
  const waiters = new PositionWaiters(0n);
  const controller = new AbortController();
  const waits = [1n, 2n].map((position) => waiters.wait(position, controller.signal));
  const aborted = Promise.allSettled(waits);
  expect(waiters.size).toBe(2);
  controller.abort(new Error("enough"));
  expect((await aborted).map(({ status }) => status)).toEqual(["rejected", "rejected"]);
  expect(waiters.size).toBe(0);
  await expect(waiters.wait(1n, controller.signal)).rejects.toThrow("enough");
  expect(waiters.size).toBe(0);
});

test("close aborts an idle stream and waits for it to end", async () => {
  const driver = new SystemDriver(new SharedSystem());
  const log: string[] = [];
  driver.changes = async (_, signal) =>
    (async function* () {
      try {
        yield* silence(signal);
      } finally {
        await wait(1_000);
        log.push("feed freed");
      }
    })();
  driver.close = async () => void log.push("driver closed");
  const backend = await open(driver);
  const closed = backend.close();
  await pass(1_000);
  await closed;
  expect(log).toEqual(["feed freed", "driver closed"]);
});
