/** Durability requirements about processes that are killed while writing. */

import * as fc from "fast-check";
import type { StoreBackend } from "@engenho/sdk";
import { assertResolves } from "../../checks/assertions.ts";
import { fixturesOf } from "../../checks/fixtures/fixtures.ts";
import { plural } from "../../checks/scenarios/plural.ts";
import { assertStillWorks } from "../../checks/still-works.ts";
import { isQuick } from "../../stores/check-settings.ts";
import type { Context, Instance } from "../../stores/context.ts";
import type { Script, ScriptCall } from "../../stores/kill/script.ts";
import { durabilityMust, inSection } from "../chapters.ts";
import { assertVerbsWork } from "../core/verbs-work.ts";
import type { Requirement } from "../requirement.ts";
import { afterWrite, assertState, type State, stateOf, type Write } from "./store-state.ts";

export const durabilityKilledRequirements: readonly Requirement[] = inSection("crashes", [
  durabilityMust({
    id: "DUR-001",
    title:
      "If the process is killed while several clients write, every acknowledged write is present after a reopen. In addition, at most one in-flight write per client is present.",
    why: "Writers share queues, batches and flushes, so one client's write can be acknowledged while it still waits for another's flush.",
    fix: "Resolve each write only when its own batch has reached the system. Check writes that arrive during a flush.",
    check: writersAreKilled,
  }),
  durabilityMust({
    id: "DUR-002",
    title:
      "After its process is killed, a store can be opened and every verb works. No lock of the dead process blocks it.",
    why: "A service must restart after a crash without an operator removing a stale lock.",
    fix: "Use a lock that the kernel or the system releases when the process or its connection ends. A lock file or a key with an expiry time is not enough.",
    check: killedStoresOpen,
  }),
]);

export type OwnWrite = Exclude<Write, { readonly verb: "restore" }>;

const clients = 4;
const writesEach = 12;

/** Each round continues with the store that the previous round left. */
async function writersAreKilled(context: Context): Promise<void> {
  const { seed, full, size } = context;
  // Starting a process takes longer than most checks.
  const numRuns = full ? 10 : isQuick(size) ? 1 : 3;
  const point = fc.record({
    acknowledged: fc.integer({ min: 1, max: clients * writesEach - 8 }),
    turns: fc.integer({ min: 0, max: 6 }),
  });
  let store: Instance = context;
  let before: State = new Map();
  let late: readonly OwnWrite[] = [];
  for (const [round, end] of (await fc.sample(point, { seed, numRuns })).entries()) {
    const writes = Array.from({ length: clients }, (_, client) => ownWrites(client, round, before));
    const { acknowledged, open } = await store.killed(scriptOf(store.backend, writes, end));
    const count = acknowledged.reduce((sum, each) => sum + each, 0);
    const what = `after kill ${round + 1}, which followed ${plural(count, "acknowledged write")},`;
    const killed = store;
    store = await assertResolves(open(), `opening the store ${what}`);
    if (killed.backend !== store.backend) await killed.discard();
    const found = await stateOf(store.backend, what);
    for (const [client, own] of writes.entries()) {
      const known = acknowledged[client] ?? 0;
      const done = own.slice(0, known);
      late = late.filter(({ name }) => done.every((write) => write.name !== name));
      late = [...late, ...own.slice(known, known + 1)];
      const certain = ownState(done.reduce<State>(afterWrite, before), client);
      const ownLate = late.filter(({ name }) => isOwn(name, client));
      const whose = `writer ${client}'s resources ${what.slice(0, -1)}`;
      assertState(ownState(found, client), withAnyOf(ownLate, certain), whose);
    }
    // A busy server may still be working on a dead process's write. In a shared store, that write
    // may take effect until the next one to its resource is acknowledged, as in CONC-005.
    if (store.backend.capabilities.sharing !== "shared") late = [];
    before = found;
  }
  await assertStillWorks(store, `after kill ${numRuns}`);
}

async function killedStoresOpen(context: Context): Promise<void> {
  const writes = Array.from({ length: clients }, (_, client) => ownWrites(client, 0, new Map()));
  const script = scriptOf(context.backend, writes, { acknowledged: 5, turns: 1 });
  const { open } = await context.killed(script);
  const what = "a store whose process was killed";
  const store = await assertResolves(open(), `opening ${what}`);
  if (context.backend !== store.backend) await context.discard();
  await assertVerbsWork(store.backend, `on ${what}`);
  await assertStillWorks(store, `on ${what}`);
}

/** One writer's calls in a round: applies to its own two resources, and an occasional delete. */
function ownWrites(client: number, round: number, before: State): readonly OwnWrite[] {
  const writes: OwnWrite[] = [];
  let state = before;
  for (let number = 0; number < writesEach; number++) {
    const name = `w${client}-${number % 2 === 0 ? "even" : "odd"}`;
    const write: OwnWrite =
      number % 5 === 4 && state.has(name)
        ? { verb: "delete", name }
        : { verb: "apply", name, value: `r${round}n${number}` };
    writes.push(write);
    state = afterWrite(state, write);
  }
  return writes;
}

function isOwn(name: string, client: number): boolean {
  return name.startsWith(`w${client}-`);
}

function ownState(state: State, client: number): State {
  return new Map([...state].filter(([name]) => isOwn(name, client)));
}

/** Every state that results if each of the writes may or may not have happened. */
function withAnyOf(writes: readonly OwnWrite[], state: State): readonly State[] {
  return writes.reduce<readonly State[]>(
    (states, write) => states.flatMap((each) => [each, afterWrite(each, write)]),
    [state],
  );
}

function scriptOf(
  backend: StoreBackend,
  writes: readonly (readonly OwnWrite[])[],
  end: Pick<Script, "acknowledged" | "turns">,
): Script {
  return { clients: writes.map((each) => each.map((write) => callOf(backend, write))), ...end };
}

/** The write in a form that can be sent to a child process. */
export function callOf(backend: StoreBackend, write: OwnWrite): ScriptCall {
  const fixtures = fixturesOf(backend);
  const { verb, name } = write;
  if (verb === "delete") return { verb, ref: fixtures.ref(name) };
  const { format, body } = fixtures.manifest({ name, value: write.value });
  return { verb, format, body };
}
