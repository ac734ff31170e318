/** `withPolling` on a system that loses writes, and then uses their positions again. */

import {
  createBackend,
  type LogRecord,
  nextTurn,
  type PolledLog,
  type Revision,
  type StoreBackend,
} from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import * as fc from "fast-check";
import { beforeEach, describe, expect, test } from "vitest";
import { ArrayLog } from "./array-log.ts";
import { eventsOf } from "./changes/support.ts";
import { Gate } from "./map-driver.ts";
import { body, failure, ref, settle } from "./support.ts";

let clock: ManualClock;
let log: ArrayLog;
beforeEach(() => {
  clock = new ManualClock();
  log = new ArrayLog({ hasIds: true });
});

async function open(overrides: Partial<PolledLog> = {}): Promise<StoreBackend> {
  const store = await createBackend(log.driver({ clock, ...overrides }), { name: "test", clock });
  for (const name of ["base", "lost"]) await store.apply("native", body(name));
  await settle();
  return store;
}

function putOutside(name: string): void {
  const entry = { ref: ref(name), envelope: body(name), revision: "" as Revision };
  log.write({ ref: entry.ref, entry, expected: undefined });
}

/** Moves the clock past the pauses between reconnects, but not as far as a poll. */
async function soon<T>(work: Promise<T>): Promise<T> {
  return (await Promise.all([work, clock.move(200)]))[0];
}

async function names(store: StoreBackend): Promise<readonly string[]> {
  const { items } = await soon(store.list("Job", undefined, "native"));
  return items.map((item) => item.ref.name);
}

test("positions alone reveal a rollback to a write that gets a used one", async () => {
  log = new ArrayLog({ hasIds: false });
  await using store = await open();
  log.records.pop();
  expect((await soon(store.apply("native", body("new")))).operation).toBe("created");
  expect(await names(store)).toEqual(["base", "new"]);
});

describe.each([true, false])("with commit ids, and consistent: %s", (isConsistent) => {
  const finders: Record<string, (store: StoreBackend) => Promise<unknown>> = {
    read: async (store) => expect(await names(store)).not.toContain("lost"),
    apply: (store) => soon(store.apply("native", body("new"))),
    delete: (store) => soon(store.delete(ref("base"))),
    poll: () => clock.move(1_000),
  };
  const cases = Object.keys(finders).flatMap((finder) =>
    [0, 1, 5].map((later) => ({ finder, later })),
  );

  test.each(cases)(
    "a $finder notices a lost write after $later others",
    async ({ finder, later }) => {
      log.isConsistent = isConsistent;
      await using store = await open();
      const next = await eventsOf(store);
      while ((await next())?.type !== "bookmark");
      log.records.pop();
      for (let index = 0; index < later; index++) putOutside(`other-${index}`);
      await finders[finder]?.(store);
      expect(store.diagnostics()).toMatchObject({
        lastError: expect.stringContaining("rolled back"),
        feed: { rollbacks: 1 },
      });
      expect(await next()).toMatchObject({ type: "reset" });
      expect(await names(store)).toEqual([...log.entries().keys()].toSorted());
    },
  );
});

test("a write whose reply outlives its history has an unknown outcome", async () => {
  await using store = await open();
  const reply = new Gate();
  log.beforeReply = (call) => (call === "write" ? reply.passed : undefined);
  const failed = failure(store.apply("native", body("late")));
  await settle();
  log.records.length = 1;
  putOutside("other");
  await clock.move(1_000);
  reply.open();
  expect(await soon(failed)).toMatchObject({ code: "unavailable", outcome: "unknown" });
  expect(await names(store)).toEqual(["base", "other"]);
});

test("a write is not confirmed by a later history that skips its position", async () => {
  let page: readonly LogRecord[] = [];
  await using store = await open({ readAfter: async () => page });
  putOutside("unseen");
  log.beforeReply = async (call) => {
    if (call !== "write") return;
    log.records.length = 2;
    putOutside("other");
    page = log.records.slice(2).map((record) => ({ ...record, position: 9n }));
  };
  expect(await soon(failure(store.apply("native", body("skipped"))))).toMatchObject({
    outcome: "unknown",
  });
});

test("a handle recovers from three rollbacks in a row to one position", async () => {
  log.isConsistent = false;
  await using store = await open();
  const rollBack = (name: string): void => {
    log.records.pop();
    putOutside(name);
  };
  const later = ["second", "third"];
  log.beforeReply = (call) => {
    if (call === "load" && later.length > 0) rollBack(later.shift() ?? "");
    return undefined;
  };
  rollBack("first");
  await clock.move(2_000);
  expect(store.diagnostics()).toMatchObject({ state: "open", feed: { rollbacks: 1 } });
  expect(await names(store)).toEqual(["base", "third"]);
});

test("whatever overlaps, a handle ends up with the system's state and reports only real rollbacks", async () => {
  const step = fc.tuple(
    fc.constantFrom("apply", "apply", "delete", "read", "outside", "lose", "wait", "wait"),
    fc.nat(3),
  );
  const property = fc.property(
    fc.array(step, { minLength: 10, maxLength: 30 }),
    fc.iterator(fc.nat(3), { minLength: Infinity }),
    fc.boolean(),
    fc.boolean(),
    async (steps, delays, isConsistent, losesWrites) => {
      log = new ArrayLog({ hasIds: true });
      log.isConsistent = isConsistent;
      await using store = await open();
      log.beforeReply = async () => {
        for (let turns = delays.next().value as number; turns > 0; turns--) await nextTurn();
      };
      for (const [action, number] of steps) {
        if (action === "apply") store.apply("native", body(`n${number}`)).catch(() => {});
        if (action === "delete") store.delete(ref(`n${number}`)).catch(() => {});
        if (action === "read") store.get(ref("base"), "native").catch(() => {});
        if (action === "outside") putOutside(`n${number}`);
        if (action === "lose" && losesWrites) log.records.splice(-1 - number);
        await (action === "wait" ? clock.move(20 * number) : nextTurn());
      }
      log.beforeReply = () => undefined;
      await clock.move(4_000);
      const { items } = await soon(store.list("Job", undefined, "native"));
      const revisions = [...log.entries().values()].map(({ revision }) => revision);
      expect(new Set(items.map(({ revision }) => revision))).toEqual(new Set(revisions));
      expect(store.diagnostics()).not.toHaveProperty(losesWrites ? "feed.stalls" : "feed.reloads");
    },
  );
  await fc.assert(property, { numRuns: process.env["SOAK"] === "true" ? 3_000 : 200 });
});

test("a handle does not read back its own writes", async () => {
  await using store = await open();
  log.calls = [];
  await store.delete(ref("lost"));
  await Promise.all(["a", "b", "c"].map((name) => store.apply("native", body(name))));
  await clock.move(500);
  expect(log.calls).toEqual(["write", "write", "latest"]);
});

test("a page that is out of order is an error, and not a gap", async () => {
  await using store = await open({ readAfter: async () => log.records.toReversed() });
  putOutside("a");
  putOutside("b");
  expect((await failure(names(store))).reason).toContain("out of order");
});
