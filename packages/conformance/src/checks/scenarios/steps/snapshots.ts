/** Steps that change many resources at once: bulk writes, snapshots and restores. */

import {
  BackendError,
  encodeSnapshot,
  type ErrorCode,
  referenceKey,
  type ResourceRef,
} from "@engenho/sdk";
import { fail, rejection, show, violate } from "../../assertions.ts";
import { CborEncoder } from "../../fixtures/cbor-encodings.ts";
import { doesBoth, restores, snapshots } from "../../fixtures/snapshot-capabilities.ts";
import { settleWithin } from "../../../stores/timing/deadline.ts";
import { nextTurn } from "../../../stores/timing/next-turn.ts";
import type { Entry } from "../bodies.ts";
import { replaceWithNewStore } from "../lifecycle.ts";
import { refOf, snapshotOf } from "../model.ts";
import { needs } from "../needs.ts";
import { awaitedLater, type Pace, pause } from "../pause.ts";
import { plural } from "../plural.ts";
import type { Random } from "../random.ts";
import { describeReference } from "../references.ts";
import type { Scenario, TakenSnapshot } from "../scenario.ts";
import { assertAmong, assertCrashImage } from "../states.ts";
import { largeStepSize, runStep, sizedStep, type Step, step } from "../step.ts";
import { verifyGets, verifyList, verifySnapshot, verifyState } from "../verify.ts";
import { assertGetAgreesWithList, decideLateWrites, learnOutcome } from "./outcome.ts";
import { readMany } from "./reads.ts";
import { saveListCursors } from "./watches.ts";
import { enforcing } from "../../violations.ts";

/** A call is checked on this many turns of the event loop, before the waits start to grow. */
const earlyTurns = 5;
const earlyTurnsIfLarge = 200;

/** The waits triple from 1 ms to a minute, so that a slow restore is seen half done too. */
const growingWaits = 11;

const maxConcurrentChecks = 25;

/**
 * A restore gets a crash image at each storage step before the first number, and then at a few
 * later ones. Those lie just past likely batch sizes (10, 128, 512 and 1,024), to catch a restore
 * that is atomic only within a batch.
 */
const firstSkippedStep = 8;
const stepsPastBatches: ReadonlySet<number> = new Set([16, 140, 600, 1_050]);

/**
 * Applies `count` resources in one namespace, with more concurrent writes than a typical pool or
 * batch holds.
 */
export function applyMany({ count = 1 }: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    const [place] = scenario.population.places;
    const refs = Array.from({ length: size }, (_, i) => ({ ...place, name: `r-${i}` }));
    scenario.record(
      `apply ${plural(size, "resource")} in one namespace${size > 1 ? `, ${Math.min(size, maxConcurrent)} at a time` : ""}`,
    );
    await scenario.writeAll(scenario.plan(random, refs, 0), maxConcurrent);
    await verifyList(
      scenario,
      place.kind,
      place.namespace,
      scenario.bodies.fullestFormat(place.kind),
    );
  });
}

const maxConcurrent = 270;

/** Deletes up to `count` random resources. */
export function deleteMany({ count = 1 }: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    const refs = random.some(scenario.model.refs(), size);
    scenario.record(
      `delete ${refs.length} of ${plural(scenario.model.present.size, "resource")}, several at a time`,
    );
    await scenario.writeAll(scenario.plan(random, refs, 1));
  });
}

/** Takes a snapshot, compares it with the model, and saves it for `restoreLastSnapshot`. */
export function takeSnapshot(): Step {
  return step(async (scenario) => {
    if (!snapshots(scenario.capabilities)) return scenario.skipStep(needs.snapshot);
    scenario.record("take and save a snapshot");
    const text = `snapshot ${scenario.snapshots.length + 1}`;
    scenario.snapshots.push({
      bytes: await verifySnapshot(scenario),
      entries: scenario.model.entries(),
      text,
    });
  });
}

/**
 * Calls `check` on each of the first event loop turns of a call, then at growing intervals, until
 * the call settles.
 */
async function during(
  call: Promise<unknown>,
  check: (point: number) => Promise<unknown>,
  turns = earlyTurns,
  mostAtOnce = maxConcurrentChecks,
): Promise<void> {
  let isOver = false;
  const settled = rejection(call).finally(() => (isOver = true));
  const checks = [];
  for (let point = 0; !isOver && point < turns + growingWaits; point++) {
    checks.push(awaitedLater(check(point)));
    await (point < turns ? nextTurn() : settleWithin(settled, 3 ** (point - turns)));
    // Limit concurrent reads, because a server has a limited number of connections.
    await checks.at(-mostAtOnce);
  }
  await Promise.all([call, ...checks]);
}

/**
 * Restores `count` resources. If the restore is atomic, concurrent reads must show the old or the
 * new state.
 */
export function restoreWhileReading({ count = 1 }: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    if (!restores(scenario.capabilities)) return scenario.skipStep(needs.restore);
    const { capabilities, model } = scenario;
    const built = buildSnapshot(scenario, random, size);
    scenario.record(
      `restore ${built.text} into a store that has ${model.present.size}, while reading`,
    );
    const isAlone =
      capabilities.reads === "linearizable" ||
      (scenario.others.length === 0 && !capabilities.externalWrites);
    const states = [model.entries(), built.entries];
    const { kind } = scenario.population.places[0];
    const check = async (point: number): Promise<void> => {
      if (capabilities.restore !== "atomic" || !isAlone) return;
      if (point === 1 && scenario.canWatch)
        await scenario.watches.open({
          kind,
          namespace: undefined,
          format: scenario.bodies.fullestFormat(kind),
        });
      const read = async (verb: "list" | "snapshot"): Promise<void> => {
        const reading = await readMany(scenario, verb, kind, "during a restore (SNAP-018)");
        enforcing("SNAP-018", () => assertAmong(scenario, { ...reading, isInstant: true }, states));
      };
      await Promise.all([read("list"), snapshots(capabilities) && point < 4 && read("snapshot")]);
    };
    const calls = Promise.all([check(0), during(scenario.restore(built), check)]);
    // Read through another handle, because the restoring handle may hide intermediate states.
    if (isAlone)
      scenario.backend =
        scenario.handles.find((each) => each !== scenario.backend) ?? scenario.backend;
    await calls;
    await verifyState(scenario, random);
  });
}

/** Restores the last saved snapshot, or an empty one if there is none. */
export function restoreLastSnapshot(): Step {
  return step(async (scenario, random) => {
    if (!restores(scenario.capabilities)) return scenario.skipStep(needs.restore);
    const kept = scenario.snapshots.at(-1) ?? {
      bytes: snapshotOf([]),
      entries: new Map(),
      text: "an empty snapshot",
    };
    scenario.record(`restore ${kept.text}`);
    await scenario.restore(kept);
    await verifyState(scenario, random);
  });
}

/**
 * Takes crash images during an atomic restore. Each must have the complete old or the complete new
 * state.
 */
export function crashDuringAtomicRestore({ count = 1 }: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    if (!restores(scenario.capabilities) || scenario.capabilities.restore !== "atomic")
      return scenario.skipStep(needs.atomicRestore);
    if (!scenario.canCrash) return scenario.skipCrashStep();
    const built = buildSnapshot(scenario, random, size);
    scenario.record(
      `restore ${built.text} into a store that has ${scenario.model.present.size}, taking crash images meanwhile`,
    );
    const states = [scenario.model.entries(), built.entries];
    const checks: Promise<void>[] = [];
    const check = (): Promise<void> =>
      awaitedLater(assertCrashImage(scenario, "during a restore (SNAP-013)", states, true));
    let steps = 0;
    const hasSteps = scenario.context.hasSteps && scenario.isOriginal;
    if (hasSteps)
      scenario.steps.listener = () =>
        void ((++steps < firstSkippedStep || stepsPastBatches.has(steps)) && checks.push(check()));
    // All stores in the process share one event loop, so many turns may pass before a large restore
    // starts writing.
    await during(
      scenario.restore(built),
      async () => hasSteps || check(),
      size > largeStepSize ? earlyTurnsIfLarge : earlyTurns,
      Math.min(maxConcurrentChecks, scenario.maxImages),
    );
    scenario.steps.listener = undefined;
    await Promise.all(checks);
  });
}

/** Aborts a restore, or starts a second one during it. The final state must match the results. */
export function interruptRestore({
  by,
  count = 1,
}: {
  readonly by: "abort" | "restore";
  readonly count?: number;
}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    const { backend, capabilities, model } = scenario;
    if (!restores(capabilities)) return scenario.skipStep(needs.restore);
    // Otherwise reads may show the effect of the restore only later.
    if (capabilities.reads !== "linearizable") return scenario.skipStep(needs.linearizable);
    if (by === "restore" && capabilities.restore !== "atomic")
      return scenario.skipStep(needs.atomicRestore);
    const one = buildSnapshot(scenario, random, size, { mayBeInterrupted: true });
    const two = buildSnapshot(scenario, random, 2);
    const what = `restore ${one.text}, and ${by === "abort" ? "abort it" : `restore ${two.text}`} while it is in flight`;
    scenario.record(what);
    await verifyGets(scenario, model.refs());
    const controller = new AbortController();
    const answer = rejection(backend.restore(one.bytes, { signal: controller.signal }));
    for (let i = random.below(4); i >= 0; i--) await pause(random);
    if (by === "abort") controller.abort();
    else await scenario.awaitLongCall(what, rejection(backend.restore(two.bytes)), size);
    const rejected = await scenario.awaitLongCall(what, answer, size);
    if (by === "restore") {
      const { kind } = scenario.population.places[0];
      const states = [one.entries, two.entries];
      const index = assertAmong(
        scenario,
        await readMany(scenario, "list", kind, "after two concurrent restores"),
        states,
      );
      for (const state of index === 0 ? states.toReversed() : states) model.restore(state);
    } else if (rejected === undefined) model.restore(one.entries);
    else if (!BackendError.is(rejected.value, "aborted"))
      fail(`${what}: expected "aborted", got ${String(rejected.value)}`);
    else if (rejected.value.outcome === "unknown") {
      for (const entry of [...one.entries.values()].slice(0, 16))
        await assertGetAgreesWithList(scenario, { ref: entry.ref, entry }, 1);
      await learnRestored(scenario, random, model.entries(), one.entries);
    }
    await verifyState(scenario, random);
  });
}

/** Restores a snapshot that contains one resource twice. It must be rejected and change nothing. */
export function restoreWithDuplicate({ count = 1 }: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    if (!restores(scenario.capabilities)) return scenario.skipStep(needs.restore);
    const { entries, text } = buildSnapshot(scenario, random, size);
    const all = [...entries.values()];
    const what = `restore ${text}, with the first entry repeated at the end`;
    scenario.record(what);
    // The two copies are far apart, so checking each batch separately misses the duplicate.
    const rejected = rejection(scenario.backend.restore(inOrder([...all, ...all.slice(0, 1)])));
    const { value } = (await scenario.awaitLongCall(what, rejected)) ?? {};
    if (!BackendError.is(value, "corrupt") || value.outcome !== "none")
      violate(
        "SNAP-009",
        `${what} (SNAP-009): expected "corrupt" with outcome none, ${value === undefined ? "but it resolved" : `got ${show(value)}`}`,
      );
    await verifyState(scenario, random);
  });
}

/** Finds out whether an aborted restore took effect. The next acknowledged write ends it. */
async function learnRestored(
  scenario: Scenario,
  random: Random,
  ...states: readonly ReadonlyMap<string, Entry>[]
): Promise<void> {
  const { backend, capabilities, model } = scenario;
  const entry = scenario.bodies.fresh(random, {
    ...scenario.ref(random),
    name: `after-${model.log.length}`,
  });
  const what = `apply ${describeReference(entry.ref)} after an aborted restore`;
  const { revision } = await scenario.awaitCall(what, backend.apply(entry.as, entry.body));
  const key = referenceKey(entry.ref);
  const keys = new Set(states.flatMap((state) => [...state.keys()]));
  const possible = [...keys].map((each) => [each, states.map((state) => state.get(each))] as const);
  await learnOutcome(
    scenario,
    new Map(possible),
    "an aborted restore",
    capabilities.restore === "atomic",
  );
  model.renew();
  model.write(key, entry, { revision });
  if (capabilities.restore === "atomic") return;
  const writes = [...keys].map((each) => ({ ref: refOf(each), entry: states[1]?.get(each) }));
  await decideLateWrites(scenario, random, writes);
}

/** Restores the store's snapshot into a new store, and continues with that store. */
export function moveToNewStore(): Step {
  return step(async (scenario, random) => {
    if (!doesBoth(scenario.capabilities)) return scenario.skipStep("snapshot and restore");
    if (scenario.others.length > 0) return scenario.skipStep(needs.singleHandle);
    scenario.record("take a snapshot, restore it into a new store, and continue with that store");
    const bytes = await verifySnapshot(scenario);
    const entries = scenario.model.entries();
    await replaceWithNewStore(scenario);
    await scenario.restore({ bytes, entries, text: "a snapshot into a new store" });
    await verifyState(scenario, random);
  });
}

/**
 * Builds a snapshot of `size` new resources. Some existing resources keep their body, some change
 * body or format, and some are omitted.
 */
export function buildSnapshot(
  scenario: Scenario,
  random: Random,
  size: number,
  { mayBeInterrupted = false }: { readonly mayBeInterrupted?: boolean } = {},
): TakenSnapshot {
  const { bodies } = scenario;
  // Reads must then tell the old body from the new one, and only `native` shows the stored format.
  const relabelled = (entry: Entry): Entry =>
    mayBeInterrupted && bodies.fullestFormat(entry.ref.kind) !== "native"
      ? entry
      : bodies.relabelled(entry);
  const old = [...scenario.model.entries().values()].slice(0, 12);
  const all = [
    ...old.flatMap(
      (entry, i) =>
        [[], [relabelled(entry)], [bodies.fresh(random, entry.ref, entry.as)]][i % 3] ?? [],
    ),
    ...manyRefs(scenario, size).map((ref, i) =>
      i % 10 === 1 ? bodies.randomEntry(random, ref, "small") : bodies.fresh(random, ref),
    ),
  ];
  const entries = new Map(all.map((entry) => [referenceKey(entry.ref), entry]));
  // A large snapshot has exactly `size` entries, so that it can fill its last batch.
  if (size > largeStepSize) for (const key of [...entries.keys()].slice(size)) entries.delete(key);
  const text = `a snapshot of ${plural(entries.size, "resource")}`;
  return { bytes: snapshotOf(entries.values()), entries, text };
}

/**
 * Returns `size` references, nearly all of one kind. Each name occurs in every namespace, and the
 * names sort differently by bytes, by UTF-16 and by collation. Paging that continues after the last
 * name therefore loses some.
 */
export function manyRefs({ population }: Scenario, size: number): readonly ResourceRef[] {
  const { places, allowsAnyName } = population;
  const main = places.filter(({ kind }) => kind === places[0].kind);
  const starts = allowsAnyName ? ["r-", "R+&/", "r-", "\uff5e", "\u{1f600}"] : ["r-"];
  return Array.from({ length: size }, (_, i) => {
    const number = Math.floor(i / main.length);
    if (i % 50 === 4) return { ...(places.at(-1) ?? places[0]), name: `other-${i}` };
    return {
      ...(main[i % main.length] ?? places[0]),
      name: `${starts[number % starts.length]}${number}`,
    };
  });
}

/** Restores a snapshot whose entries are in random order. */
export function restoreShuffled({ count = 1 }: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    if (!restores(scenario.capabilities)) return scenario.skipStep(needs.restore);
    const built = buildSnapshot(scenario, random, size);
    scenario.record(`restore ${built.text}, whose entries are in random order`);
    await scenario.restore({
      ...built,
      bytes: inOrder(random.some([...built.entries.values()], Infinity)),
    });
    await verifyState(scenario, random);
  });
}

function inOrder(entries: readonly Entry[]): Uint8Array {
  return new CborEncoder().array(entries.map((entry) => encodeSnapshot([entry]).subarray(1)));
}

/**
 * Writes, during a restore, to resources that it removes and adds. Each result reveals whether the
 * write came before or after the restore.
 */
export function writeDuringRestore({ pace }: { readonly pace: Pace }): Step {
  return step(async (scenario, random) => {
    if (!restores(scenario.capabilities)) return scenario.skipStep(needs.restore);
    const { model, bodies } = scenario;
    const refs = Array.from({ length: 16 }, (_, i) => ({
      ...scenario.population.places[0],
      name: `s-${model.log.length}-${i}`,
    }));
    const [old, brought] = [0, 1].map((odd) => refs.filter((_, i) => i % 2 === odd)) as [
      ResourceRef[],
      ResourceRef[],
    ];
    scenario.record(
      `restore 8 resources that replace 8 others, and write each of the 16 concurrently, a few ${pace} apart`,
    );
    await scenario.writeAll(scenario.plan(random, old));
    const entries = new Map(brought.map((ref) => [referenceKey(ref), bodies.fresh(random, ref)]));
    const attempt = async (ref: ResourceRef) => {
      const existing = model.present.get(referenceKey(ref))?.entry;
      const write = {
        ref,
        entry: random.pick([
          undefined,
          existing,
          bodies.fresh(random, ref),
          bodies.fresh(random, ref),
        ]),
      };
      const call = scenario.issue(write);
      const found = await scenario.awaitCall(
        "a write during a restore",
        call.then(
          (result) => !result || result.operation !== "created",
          () => false,
        ),
      );
      return { write, call, isAfter: found === (existing === undefined) };
    };
    const attempts = refs.slice(0, 4).map((ref) => awaitedLater(attempt(ref)));
    await pause(random, pace);
    const restoring = awaitedLater(scenario.backend.restore(snapshotOf(entries.values())));
    for (const ref of refs.slice(4, 10)) {
      await pause(random, pace);
      attempts.push(awaitedLater(attempt(ref)));
    }
    const inTurn = [];
    for (const ref of refs.slice(10)) inTurn.push(await attempt(ref));
    for (const [i, { write, isAfter }] of inTurn.entries()) {
      const previous = inTurn[i - 1];
      if (isAfter || previous?.isAfter !== true) continue;
      const saw = (ref: ResourceRef, isRestored: boolean): string => {
        const isBrought = entries.has(referenceKey(ref));
        return `${describeReference(ref)}, which the restore ${isBrought ? "adds" : "removes"}, ${isBrought === isRestored ? "present" : "missing"}`;
      };
      violate(
        "SNAP-015",
        `of two sequential writes, the first took effect after a restore and the second before it (SNAP-015): the first found ${saw(previous.write.ref, true)}, and the second found ${saw(write.ref, false)}`,
      );
    }
    await scenario.awaitLongCall("restore during concurrent writes", restoring);
    const all = [...(await Promise.all(attempts)), ...inTurn];
    for (const { write, call, isAfter } of all) if (!isAfter) await scenario.expect(write, call);
    model.restore(entries);
    for (const { write, call, isAfter } of all) if (isAfter) await scenario.expect(write, call);
    await verifyState(scenario, random);
    await assertCrashImage(scenario, "after writes during a restore");
  });
}

/** A snapshot that a restore must reject. */
export interface InvalidSnapshot {
  readonly what: string;
  readonly snapshot: Uint8Array;
  readonly code: ErrorCode;
  /** Lower-case strings that the error message must contain. */
  readonly mentions?: readonly string[];
}

/** Restores an invalid snapshot, which must be rejected and change nothing. */
export function restoreInvalid({
  what,
  snapshot: bytes,
  code,
  mentions = [],
}: InvalidSnapshot): Step {
  return step(async (scenario, random) => {
    scenario.record(`restore ${what}`);
    const { message } = await scenario.assertRejected(
      `restore of ${what}`,
      scenario.backend.restore(bytes),
      [code],
    );
    for (const text of mentions)
      if (!message.toLowerCase().includes(text))
        fail(`restore of ${what}: the message should mention "${text}", but it is: ${message}`);
    await runStep(saveListCursors(), scenario, random);
  });
}
