/**
 * Random programs with several handles, an external writer and injected faults, checked against the
 * system's history.
 */

import { type Clock, createBackend, type StoreBackend, type WatchEvent } from "@engenho/sdk";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { body, ref } from "../support.ts";
import { SharedSystem, SystemDriver } from "./shared-system.ts";
import {
  type Call,
  lateFault,
  perform,
  type CallRecord,
  unexplained,
  watchFault,
} from "./check-history.ts";

const name = fc.constantFrom("a", "b");
const payload = fc.constantFrom("1", "2");
const call = fc.record({
  verb: fc.constantFrom<Call["verb"][]>(
    ...(["apply", "apply", "apply", "create", "replace", "replace"] as const),
    ...(["delete", "deleteOver", "get", "get", "list"] as const),
  ),
  name,
  payload,
});
const act = fc.oneof(
  { weight: 4, arbitrary: fc.record({ act: fc.constant("write"), name, payload }) },
  { weight: 2, arbitrary: fc.record({ act: fc.constant("remove"), name }) },
  { weight: 1, arbitrary: fc.record({ act: fc.constant("compact") }) },
  { weight: 1, arbitrary: fc.record({ act: fc.constant("both") }) },
);
const program = fc.record({
  clients: fc.array(fc.array(call, { minLength: 1, maxLength: 6 }), { minLength: 2, maxLength: 4 }),
  outside: fc.array(act, { maxLength: 6 }),
  /** Which steps of the drivers fail. */
  faultPoints: fc.iterator(fc.nat(24), { minLength: Infinity }),
  hasSync: fc.boolean(),
  hasSyncResource: fc.boolean(),
  returnsPrevious: fc.boolean(),
  pagesLoads: fc.boolean(),
  /** Whether the second handle is closed partway through. */
  closes: fc.boolean(),
});
type Program = typeof program extends fc.Arbitrary<infer P> ? P : never;

const isThorough = process.env["SOAK"] === "true";

test(
  "the history explains every answer and every watch",
  async () => {
    await fc.assert(
      fc.property(program, fc.scheduler(), (given, scheduler) =>
        scheduler.waitFor(run(given, scheduler), limitSteps()),
      ),
      { numRuns: isThorough ? 5_000 : 200 },
    );
  },
  isThorough ? 300_000 : 30_000,
);

/** The scheduler never yields to a timer, so no timeout would end a case that retries for ever. */
function limitSteps(): fc.SchedulerAct {
  let left = 10_000;
  return async (step) => {
    if (left-- === 0) throw new Error("the case does not end");
    await step();
  };
}

/** Pauses end when the scheduler picks them, and timeouts never expire. */
function clockOf(scheduler: fc.Scheduler): Clock {
  return {
    now: () => 0,
    setTimeout: (end, ms) => {
      if (ms < 5_000) void scheduler.schedule(Promise.resolve(), "pause").then(end);
      return {};
    },
    clearTimeout: () => {},
  };
}

async function run(given: Program, scheduler: fc.Scheduler): Promise<void> {
  const system = new SharedSystem();
  const newDriver = (): SystemDriver =>
    // Without sync, a gap during the catch-up makes the SDK publish the next load unchecked.
    new SystemDriver(system, { ...given, pagesLoads: given.pagesLoads && given.hasSync });
  const drivers = [newDriver(), newDriver()] as const;
  const opened = (driver: SystemDriver): Promise<StoreBackend> =>
    createBackend(driver, { name: "test", clock: clockOf(scheduler), feedTimeoutMs: 1e6 });
  const backends = await Promise.all([opened(drivers[0]), opened(drivers[1])]);
  const watches = await Promise.all(backends.map((backend) => follow(backend)));
  for (const driver of drivers) injectFaults(driver, given, scheduler);
  const records: CallRecord[][] = [];
  await Promise.all([
    ...given.clients.map(async (calls, index) => {
      const backend = backends[index % 2 === 0 ? 0 : 1];
      records[index] = await runClient(backend, system, calls, scheduler);
    }),
    runOutside(given, system, scheduler),
    given.closes ? closeInBetween(backends[1], drivers[1], scheduler) : undefined,
  ]);
  for (const driver of drivers) driver.at = () => {};
  await Promise.all(drivers.flatMap(({ lateAttempts }) => lateAttempts));
  for (const [index, { late }] of drivers.entries()) {
    const answers = records.flatMap((lines, client) => (client % 2 === index ? lines : []));
    const faults = late.flatMap((write) => lateFault(write, answers) ?? []);
    expect(given.hasSync ? faults : []).toEqual([]);
  }
  for (const lines of records) expect(faultsOf(lines, system, drivers)).toEqual([]);
  const open = backends.filter((backend) => backend.diagnostics().state === "open");
  expect(open).toHaveLength(given.closes ? 1 : 2);
  await Promise.all(open.map((backend) => settled(backend, system, scheduler)));
  for (const [index, watch] of watches.entries()) {
    await watch.close();
    const isComplete = open.some((backend) => backend === backends[index]);
    expect(watchFault(await watch.events, system, isComplete)).toBeUndefined();
    const resets = (await watch.events).filter(({ type }) => type === "reset").length;
    expect(resets).toBeLessThanOrEqual((drivers[index]?.loads ?? 0) - 1);
  }
  for (const backend of backends) await backend.close();
}

/**
 * Closes with calls in flight. The driver's stream must be released before the driver is closed.
 */
async function closeInBetween(
  backend: StoreBackend,
  driver: SystemDriver,
  scheduler: fc.Scheduler,
): Promise<void> {
  for (const step of ["soon", "later"]) await scheduler.schedule(Promise.resolve(), step);
  await backend.close();
  expect([driver.isClosed, driver.isFreed]).toEqual([true, true]);
}

/** Each client tracks the revisions that it has seen. */
async function runClient(
  backend: StoreBackend,
  system: SharedSystem,
  calls: readonly Call[],
  scheduler: fc.Scheduler,
): Promise<CallRecord[]> {
  const records: CallRecord[] = [];
  const revisions = new Map<string, string>();
  for (const each of calls) {
    await scheduler.schedule(Promise.resolve(), "client");
    const isOver = each.verb === "replace" || each.verb === "deleteOver";
    const known = each.verb === "create" ? "absent" : isOver ? revisions.get(each.name) : undefined;
    const answer = await perform(backend, system, { ...each, ifRevision: known });
    if (answer.revision !== undefined) revisions.set(each.name, answer.revision);
    records.push(answer);
  }
  return records;
}

async function runOutside(
  { outside }: Program,
  system: SharedSystem,
  scheduler: fc.Scheduler,
): Promise<void> {
  for (const each of outside) {
    await scheduler.schedule(Promise.resolve(), each.act);
    const first = ref("a");
    if ("payload" in each) system.put(ref(each.name), body(each.name, each.payload));
    else if ("name" in each) system.remove(ref(each.name));
    else if (each.act === "compact") system.compacted = system.head;
    else {
      const entry = { ref: first, envelope: body("a", "both"), revision: `s-${system.head + 1}` };
      system.transact([
        { ref: first, entry: entry as never },
        { ref: ref("b"), entry: undefined },
      ]);
    }
  }
}

/** Every driver step waits for the scheduler, and some fail. */
function injectFaults(
  driver: SystemDriver,
  { faultPoints }: Program,
  scheduler: fc.Scheduler,
): void {
  driver.at = async (stage) => {
    await scheduler.schedule(Promise.resolve(), stage);
    if (faultPoints.next().value === 0) throw new Error(`trouble: ${stage}`);
  };
  driver.isSlow = () => (faultPoints.next().value as number) < 3;
}

/**
 * Returns the results that the history cannot explain. A read-your-writes client must see at least
 * its own writes.
 */
function faultsOf(
  lines: readonly CallRecord[],
  system: SharedSystem,
  drivers: readonly SystemDriver[],
): string[] {
  const hasSync = drivers.every(({ sync }) => sync !== undefined);
  const indeterminate = new Set(drivers.flatMap((driver) => [...driver.indeterminate]));
  let written = 0;
  return lines.flatMap((record) => {
    const seen = hasSync ? record.from : written;
    const isWrite = record.answer === "created" || record.answer === "replaced";
    if (isWrite) written = Number(record.revision?.slice("s-".length));
    return unexplained(record, system, { seen, isExact: hasSync, indeterminate }) ?? [];
  });
}

/** Resolves when a handle has caught up with the system. */
async function settled(
  backend: StoreBackend,
  system: SharedSystem,
  scheduler: fc.Scheduler,
): Promise<void> {
  const position = String(system.head);
  while ((backend.diagnostics()["feed"] as { position: string }).position !== position)
    await scheduler.schedule(Promise.resolve(), "settle");
  const { items } = await backend.list("Job", undefined, "native");
  const revisions = [...system.state.values()].map(({ revision }) => revision);
  expect(items.map(({ revision }) => revision).sort()).toEqual(revisions.sort());
}

/** Reads a watch as its events come. */
async function follow(
  backend: StoreBackend,
): Promise<{ readonly events: Promise<WatchEvent[]>; close(): Promise<void> }> {
  const watch = await backend.watch("Job", undefined, "native");
  const events = (async () => {
    const all: WatchEvent[] = [];
    for await (const event of watch) all.push(event);
    return all;
  })();
  return { events, close: () => watch.close() };
}
