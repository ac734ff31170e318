/** Long operations yield to the event loop. */

import {
  createInMemoryBackend,
  encodeSnapshot,
  type StoreBackend,
  type Watch,
  type WatchEvent,
} from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { expect, test } from "vitest";
import { body, open, ref } from "../support.ts";
import { MapDriver } from "../map-driver.ts";

/** A clock that advances by one millisecond each time it is read. */
class SlowClock extends ManualClock {
  #looks = 0;

  override now(): number {
    return this.#looks++;
  }
}

const names = Array.from({ length: 2_000 }, (_, i) => `job-${String(i).padStart(4, "0")}`);

/** A store with these names, applied in reverse order. */
async function openFull(): Promise<StoreBackend> {
  const backend = await open(new MapDriver(), new SlowClock());
  for (const name of names.toReversed()) await backend.apply("native", body(name));
  return backend;
}

/** Counts the turns of the event loop until a task finishes. */
async function turnsOf(task: Promise<unknown>): Promise<number> {
  let isRunning = true;
  const end = (): void => void (isRunning = false);
  task.then(end, end);
  let turns = 0;
  for (; isRunning; turns++) await new Promise((resolve) => setImmediate(resolve));
  await task;
  return turns;
}

/** The names of a watch's replay. */
async function replayOf(watch: Watch): Promise<string[]> {
  const replayed: string[] = [];
  for await (const event of watch) {
    if (event.type === "bookmark") break;
    if ("resource" in event) replayed.push(event.resource.ref.name);
  }
  return replayed;
}

test("opening a large store yields", async () => {
  const driver = new MapDriver();
  const first = await open(driver);
  for (let i = 0; i < 100; i++) await first.apply("native", body(`job-${i}`));
  await first.close();
  const opening = open(driver, new SlowClock());
  expect(await turnsOf(opening)).toBeGreaterThan(5);
  await using again = await opening;
  expect(again.resourceCount()).toBe(100);
  expect((await again.get(ref("job-99"), "native")).ref).toEqual(ref("job-99"));
});

test("checking a large snapshot with the driver yields", async () => {
  const driver = Object.assign(new MapDriver(), { check: () => {}, maxConcurrentWrites: 1 });
  await using backend = await open(driver, new SlowClock());
  const entries = names.slice(0, 100).map((name) => ({ ref: ref(name), envelope: body(name) }));
  expect(await turnsOf(backend.restore(encodeSnapshot(entries)))).toBeGreaterThan(5);
});

test("a long list yields, and excludes writes after its cursor", async () => {
  await using backend = await openFull();
  const listing = backend.list("Job", undefined, "native");
  const writing = backend.apply("native", body("job-0000-meanwhile"));
  expect(await turnsOf(listing)).toBeGreaterThan(20);
  await writing;
  const { items, cursor } = await listing;
  expect(items.map((item) => item.ref.name)).toEqual(names);
  const since = await backend.watch("Job", undefined, "native", { since: cursor });
  expect(await replayOf(since)).toEqual(["job-0000-meanwhile"]);
});

test("a long replay yields, and concurrent writes follow it", async () => {
  await using backend = await openFull();
  const watch = await backend.watch("Job", undefined, "native", { bufferLimit: 1 });
  const events: WatchEvent[] = [];
  const reading = (async () => {
    for await (const event of watch) if (events.push(event) === names.length + 4) break;
  })();
  const turns = turnsOf(reading);
  // This exceeds the buffer, but a consumer that is waiting for its replay is not reset.
  for (const name of ["new-1", "new-2", "new-3"]) await backend.apply("native", body(name));
  expect(await turns).toBeGreaterThan(20);
  const received = events.map((event) =>
    "resource" in event ? event.resource.ref.name : event.type,
  );
  expect(received).toEqual([...names, "bookmark", "new-1", "new-2", "new-3"]);
});

test("a large snapshot yields, and excludes concurrent writes", async () => {
  await using backend = await openFull();
  const before = encodeSnapshot(names.map((name) => ({ ref: ref(name), envelope: body(name) })));
  const taking = backend.snapshot();
  const writing = backend.apply("native", body("job-0000-meanwhile"));
  expect(await turnsOf(taking)).toBeGreaterThan(5);
  await writing;
  expect(await taking).toEqual(before);
});

test("decoding a large snapshot yields", async () => {
  await using backend = await createInMemoryBackend({ clock: new SlowClock() });
  const entries = names.map((name) => ({
    ref: ref(name),
    envelope: body(name, "1".repeat(2_000)),
  }));
  expect(await turnsOf(backend.restore(encodeSnapshot(entries)))).toBeGreaterThan(5);
  expect(backend.resourceCount()).toBe(names.length);
});

test("a large entry-by-entry restore yields", async () => {
  await using backend = await open(new MapDriver(), new SlowClock());
  await backend.apply("native", body("before"));
  const entries = names.map((name) => ({ ref: ref(name), envelope: body(name) }));
  const restoring = backend.restore(encodeSnapshot(entries));
  // The restore keeps its place in the order of writes.
  const writing = backend.apply("native", body("later"));
  expect((await backend.list("Job", undefined, "native")).items).toHaveLength(1);
  expect(await turnsOf(restoring)).toBeGreaterThan(5);
  await writing;
  const { items } = await backend.list("Job", undefined, "native");
  expect(items.map((item) => item.ref.name)).toEqual([...names, "later"]);
});

test("a watch that is closed while its replay pauses ends at once", async () => {
  await using backend = await openFull();
  const watch = await backend.watch("Job", undefined, "native");
  const iterator = watch[Symbol.asyncIterator]();
  const first = iterator.next();
  await watch.close();
  expect(await first).toEqual({ done: true, value: undefined });
  expect(await iterator.next()).toEqual({ done: true, value: undefined });
});
