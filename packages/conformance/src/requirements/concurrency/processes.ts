/** CONC-018: several processes go through the whole life of a shared store at once. */

import { assertResolves, fail } from "../../checks/assertions.ts";
import { counterName, type Step, type StepsResult } from "../../checks/processes/messages.ts";
import { type Racer, startRacer } from "../../checks/processes/racer.ts";
import { wait } from "../../checks/scenarios/pause.ts";
import { isQuick } from "../../stores/check-settings.ts";
import { type Context, type Store, withOwnStores } from "../../stores/context.ts";
import { hitLimit, resultTimeoutMs } from "../../stores/timing/result-timeout.ts";
import { allOf } from "../applicability.ts";
import { concurrencyMust, inSection } from "../chapters.ts";
import { declares, hasHook, hasSource, isDurable, supportsPreconditions } from "../conditions.ts";
import { stateOf } from "../durability/store-state.ts";
import type { Requirement } from "../requirement.ts";

export const processRequirements: readonly Requirement[] = inSection("concurrency", [
  concurrencyMust({
    id: "CONC-018",
    title:
      "Several processes can create, open, write and close a `shared` store at the same time. Their calls fail only with `conflict`, each sees the others' writes, and no acknowledged write is lost.",
    why: "Replicas start together and write together. Handles in one process cannot show that, because synchronous calls never overlap there.",
    fix: "Take the write lock before a transaction's first read, as `BEGIN IMMEDIATE` does in SQLite, and wait for a lock that another process holds. Create the store in a way that two processes can do at once. Keep no lock or counter in memory.",
    cost: "slow",
    handles: 4,
    reliesOn: ["CORE-018", "CORE-044", "CORE-045", "CORE-100", "EXT-008", "CONC-013"],
    appliesTo: allOf(
      declares("sharing", "shared"),
      isDurable,
      supportsPreconditions("create", "replace"),
      hasHook("reopen"),
      hasSource,
    ),
    check: withOwnStores(processesShareAStore),
  }),
]);

const processes = 3;
const attempts = 3;

/** Reads may lag behind the writes of other handles. */
const pauseMs = 250;

async function processesShareAStore(context: Context): Promise<void> {
  // The handles of a server's client also overlap in one process, and each call costs requests.
  const scale = (isQuick(context.size) ? 1 : 3) * (context.subject.endpoint === undefined ? 4 : 1);
  const racers: Racer[] = [];
  for (let life = 0; life < scale; life++) {
    const store = await newStore(context);
    while (racers.length < processes) racers.push(await startRacer(store));
    await checkLife(store, racers);
    await store.discard();
  }
  for (const racer of racers) await racer.stop();
}

/** The processes create the store if `reopen` is known to do so. */
function newStore(context: Context): Promise<Store> {
  const { open, reopen, openExisting } = context.subject;
  const creates = open === reopen || openExisting !== undefined;
  return creates ? context.prepareRelayed() : context.openAnother();
}

async function checkLife(store: Store, racers: readonly Racer[]): Promise<void> {
  const directory = await store.lendToChildren();
  const open = (mayRetry: boolean): Step => ({ do: "open", directory, mayRetry });
  const write = (racer: number): Step => ({ do: "write", ownName: `own-${racer}`, attempts });
  const close: Step = { do: "close" };
  const increments: number[] = [];
  const expected = new Map<string, string>();

  /** Starts all processes at the same moment, and waits for all. */
  async function round(action: string, stepsOf: (racer: number) => readonly Step[]): Promise<void> {
    const running = racers.map(async (racer, number) => {
      const result = await racer.run(stepsOf(number), `${processes} processes ${action}`);
      increments.push(...result.increments);
      expected.set(`own-${number}`, `${result.ownValue}`);
    });
    await Promise.all(running);
  }

  await round("opened a new store and wrote to it", (racer) => [open(true), write(racer)]);
  await round("wrote to one store", (racer) => [write(racer)]);
  await round("wrote to one store, and one closed it and opened it again", (racer) =>
    racer === 0 ? [close, open(false), write(racer)] : [write(racer), write(racer)],
  );
  for (const [number, racer] of racers.entries()) {
    const { increments: raised, ownValue } = await incrementAlone(racer, `own-${number}`);
    increments.push(...raised);
    expected.set(`own-${number}`, `${ownValue}`);
  }
  await round("wrote to one store and closed it", (racer) => [write(racer), close]);

  const what = `after ${processes} processes had used the store at once`;
  const twice = increments.find((value, index) => increments.indexOf(value) !== index);
  if (twice !== undefined)
    fail(`two processes both raised a counter to ${twice}, each with ifRevision`);
  expected.set(counterName, `${increments.length}`);
  const found = await stateOf(await assertResolves(store.reopen(), `reopening ${what}`), what);
  for (const [name, value] of expected) {
    if (found.get(name) === value) continue;
    const actual = found.has(name) ? `has the value ${found.get(name)}` : "is missing";
    fail(`${what}, ${name} ${actual}, although ${value} was acknowledged last`);
  }
}

/** A process that never sees the others' writes gets only conflicts, which a race would excuse. */
async function incrementAlone(racer: Racer, ownName: string): Promise<StepsResult> {
  const limitMs = resultTimeoutMs();
  for (let waitedMs = 0; waitedMs < limitMs; waitedMs += pauseMs) {
    const step: Step = { do: "write", ownName, attempts: 1 };
    const result = await racer.run([step], "the other processes were idle");
    if (result.increments.length > 0) return result;
    await wait(pauseMs);
  }
  const problem = "a process did not see the other processes' writes, and got only conflicts";
  return hitLimit(`${problem} while they were idle`, limitMs);
}
