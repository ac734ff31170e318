/** A stream that reports a gap at the position that each reload returns. */

import { createBackend, type Driver, type FeedEvent, type StoredEntry } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { expect, test } from "vitest";
import { body, settle } from "../support.ts";
import { silence } from "./support.ts";

/** A system whose history starts at `floor`, which may be past its last write. */
async function open() {
  const clock = new ManualClock();
  const system = { head: 1n, floor: 0n, loads: 0, entries: [] as StoredEntry[] };
  let interrupt = Promise.withResolvers<void>();
  async function* follow(from: bigint, signal: AbortSignal): AsyncGenerator<FeedEvent> {
    while (from >= system.floor) {
      await Promise.race([interrupt.promise, silence(signal).next()]);
      if (signal.aborted) return;
    }
    await new Promise<void>((resolve) => clock.setTimeout(resolve, 100));
    yield { type: "gap", reason: "compacted" };
  }
  const driver: Driver = {
    async load() {
      system.loads++;
      return { position: system.head, entries: system.entries };
    },
    async put(entry) {
      system.entries = [entry];
      return { position: (system.head = system.floor + 1n) };
    },
    remove: () => Promise.reject(new Error("not used")),
    changes: async (from, signal) => follow(from, signal),
    sync: async () => system.head,
    close: async () => {},
    diagnostics: () => ({ problems: ["the driver's own"] }),
  };
  const store = await createBackend(driver, { name: "test", clock });
  const compact = (): void => {
    system.floor = system.head + 2n;
    interrupt.resolve();
    interrupt = Promise.withResolvers();
  };
  const pass = async (ms: number): Promise<void> => {
    await settle();
    for (let left = ms; left > 0; left -= 50) await clock.move(50);
  };
  const close = () => Promise.all([store.close(), pass(200)]).then(() => {});
  return { store, system, compact, pass, [Symbol.asyncDispose]: close };
}

test("the pauses grow, reads go on, and the problem is listed beside the driver's", async () => {
  await using rig = await open();
  rig.compact();
  await rig.pass(10_000);
  const { loads } = rig.system;
  expect(loads).toBeLessThan(12);
  await rig.pass(20_000);
  expect(rig.system.loads - loads).toBeLessThanOrEqual(4);
  expect(rig.store.diagnostics()).toMatchObject({
    state: "open",
    problems: ["the driver's own", expect.stringContaining("a gap at position 1, which `load`")],
  });
  expect((await rig.store.list("Job", undefined, "native")).items).toEqual([]);
});

test("a write ends the pause and the problem", async () => {
  await using rig = await open();
  rig.compact();
  await rig.pass(10_000);
  const writing = rig.store.apply("native", body("new"));
  await rig.pass(200);
  expect(rig.store.resourceCount()).toBe(1);
  await writing;
  expect(rig.store.diagnostics()["problems"]).toEqual(["the driver's own"]);
});

test("compactions that a reload gets past cause no pause", async () => {
  await using rig = await open();
  for (let count = 1; count <= 6; count++) {
    rig.compact();
    rig.system.head = rig.system.floor;
    await rig.pass(150);
    expect(rig.store.diagnostics()["feed"]).toMatchObject({ reloads: count });
  }
  expect(rig.store.diagnostics()["problems"]).toEqual(["the driver's own"]);
});

test("another client's write ends the pause only once", async () => {
  await using rig = await open();
  rig.compact();
  await rig.pass(10_000);
  rig.system.head++;
  await Promise.all([rig.store.list("Job", undefined, "native"), rig.pass(200)]);
  const { loads } = rig.system;
  await rig.pass(10_000);
  expect(rig.system.loads - loads).toBeLessThan(12);
});
