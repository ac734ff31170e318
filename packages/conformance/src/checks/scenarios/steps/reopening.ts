/** Steps that check what a store must remember across reopens and crashes. */

import { BackendError, referenceKey, type ResourceRef } from "@engenho/sdk";
import { assertEqual, rejection, show, violate } from "../../assertions.ts";
import { restores } from "../../fixtures/snapshot-capabilities.ts";
import type { Entry } from "../bodies.ts";
import { withRevision } from "../conditions.ts";
import { closeAndReopen, continueWithImage, replaceWithNewStore } from "../lifecycle.ts";
import { refOf } from "../model.ts";
import { needs } from "../needs.ts";
import { awaitedLater, type Pace, pause } from "../pause.ts";
import { plural } from "../plural.ts";
import type { Random } from "../random.ts";
import { describeReference } from "../references.ts";
import type { Scenario, Write } from "../scenario.ts";
import { assertCrashImage } from "../states.ts";
import { largeStepSize, runStep, sizedStep, type Step, step } from "../step.ts";
import { verifyCounts, verifyGet, verifyList, verifyState } from "../verify.ts";
import { decideLateWrites, issueAll, learnOutcome, type Possible } from "./outcome.ts";
import { buildSnapshot, manyRefs, restoreWhileReading, takeSnapshot } from "./snapshots.ts";
import { watchAll } from "./watches.ts";
import { enforcing } from "../../violations.ts";

/** Up to this many concurrent writes, each acknowledgement gets a crash image. */
const fewWrites = 12;

/** The first write, and the first after a batch of 10, 16, 32, 64 or 100. */
const firstOfBatches: ReadonlySet<number> = new Set([1, 11, 17, 33, 65, 101]);

const maxImagesAtRareSteps = 16;

/**
 * Closes and reopens the store without reading. A read could load state that the next call forgets
 * to load.
 */
export function reopen(): Step {
  return step(async (scenario) => {
    if (!scenario.isDurable) return scenario.skipStep(needs.reopen);
    scenario.record("close and reopen the store");
    await closeAndReopen(scenario);
  });
}

/** Crashes the idle store, and continues with the crash image without reading it. */
export function crashAndRecover(): Step {
  return step(async (scenario) => {
    const by = scenario.nextCrashHook();
    if (by === undefined) return scenario.skipCrashStep();
    scenario.record(`${by === "crash" ? "crash" : "lose power"}; open the crash image`);
    await continueWithImage(
      scenario,
      await scenario.awaitLongCall("opening the crash image", scenario.instance.left(by)),
    );
    scenario.model.renew();
  });
}

/**
 * One step per verb, in which that verb is the first call after `prepare`. `prepare` returns the
 * resource that it wrote.
 */
export function eachVerbAfter(
  prepare: (scenario: Scenario, random: Random) => Promise<Entry | undefined>,
): readonly Step[] {
  const first = (
    what: string,
    call: (scenario: Scenario, existing: Entry, random: Random) => Promise<void>,
  ): Step =>
    step(async (scenario, random) => {
      const existing = await prepare(scenario, random);
      if (existing === undefined) return;
      scenario.record(`make this the first call: ${what}`);
      await call(scenario, existing, random);
      await verifyState(scenario, random);
    });
  return [
    first("get", (scenario, { ref, as }) => verifyGet(scenario, ref, as)),
    first("list", (scenario, { ref, as }) => verifyList(scenario, ref.kind, ref.namespace, as)),
    first("resourceCount", (scenario) => verifyCounts(scenario)),
    first("apply of the stored body", (scenario, existing) => scenario.apply(existing)),
    first("apply of an earlier body", (scenario, existing) => {
      const earlier = scenario.model
        .history(referenceKey(existing.ref))
        .findLast(({ entry }) => entry && entry !== existing);
      return scenario.apply(earlier?.entry ?? existing);
    }),
    first("create of an existing resource", async (scenario, existing) => {
      if (scenario.supports("create", existing.ref))
        await scenario.apply(existing, withRevision("absent", false, ' with ifRevision "absent"'));
    }),
    first("delete", (scenario, { ref }) => scenario.delete(ref)),
    first("concurrent writes", (scenario, _, random) =>
      scenario.writeAll(scenario.plan(random, scenario.population.refs)),
    ),
    first("watch", (scenario, _, random) => runStep(watchAll(), scenario, random)),
    first("snapshot", (scenario, _, random) => runStep(takeSnapshot(), scenario, random)),
    first("restore", (scenario, _, random) =>
      runStep(restoreWhileReading({ count: 2 }), scenario, random),
    ),
  ];
}

/** One step per verb, in which that verb is the first call after a reopen. */
export const firstCallsAfterReopen: readonly Step[] = eachVerbAfter(async (scenario, random) => {
  await runStep(rewriteOne({ times: 2 }), scenario, random);
  await runStep(reopen(), scenario, random);
  return scenario.model.present.get(referenceKey(rewrittenRef(scenario)))?.entry;
});

const rewrittenRef = (scenario: Scenario): ResourceRef => ({
  ...scenario.population.places[0],
  name: "newest",
});

/**
 * Applies one fixed resource repeatedly, then tries its stale revisions. It holds the store's
 * newest revisions, so a counter that goes back gives it one of them again.
 */
export function rewriteOne({ times = 1 }: { readonly times?: number } = {}): Step {
  return sizedStep(times, async (scenario, random, size) => {
    const ref = rewrittenRef(scenario);
    scenario.record(
      `apply ${describeReference(ref)} ${plural(size, "time")}, then try to write it with its stale revisions`,
    );
    await verifyGet(scenario, ref, scenario.bodies.fullestFormat(ref.kind));
    // Start with the original body, to catch revisions that are derived from the content.
    const first =
      scenario.model.history(referenceKey(ref))[0]?.entry ?? scenario.bodies.fresh(random, ref);
    for (let i = 0; i < size; i++)
      await scenario.apply(i === 0 ? first : scenario.bodies.fresh(random, ref));
    const stale = scenario.model.staleRevisions(referenceKey(ref));
    for (const revision of new Set([...stale.slice(0, 2), ...stale.slice(-2)])) {
      const condition = withRevision(revision, false, ` with the stale ifRevision ${revision}`);
      if (scenario.supports("replace", ref)) await scenario.apply(first, condition);
      if (scenario.supports("delete", ref)) await scenario.delete(ref, condition);
    }
  });
}

/** Deletes the resource that `rewriteOne` writes. */
export function deleteOne(): Step {
  return step(async (scenario) => {
    scenario.record(`delete ${describeReference(rewrittenRef(scenario))}`);
    await verifyGet(
      scenario,
      rewrittenRef(scenario),
      scenario.bodies.fullestFormat(rewrittenRef(scenario).kind),
    );
    await scenario.delete(rewrittenRef(scenario));
  });
}

/**
 * Makes many writes to a few resources, to trigger log compaction and rotation. No resource is
 * written twice between two crash images, so a later write cannot hide a lost one. The set of
 * resources shifts, so some are never written again.
 */
export function churnWrites({
  clients,
  writes = 1,
}: {
  readonly clients: number;
  readonly writes?: number;
}): Step {
  return sizedStep(writes, async (scenario, random, size) => {
    const round = 30;
    const refs = manyRefs(scenario, round + size / round);
    scenario.record(`${size} applies and deletes of a few dozen resources, ${clients} at a time`);
    const write = crashingAtRareSteps(scenario, round);
    for (let done = 0; done < size; done += round) {
      const first = Math.floor(done / round / 3);
      const some = random.some(refs.slice(first, first + round), size - done);
      if (clients > 1) await scenario.writeAll(scenario.plan(random, some), clients, random);
      else for (const each of scenario.plan(random, some)) await write(each);
      await scenario.watches.settle();
      await assertCrashImage(scenario, `after ${done + some.length} of those writes`);
    }
  });
}

/**
 * Takes crash images during writes that have more storage steps than the first ones, because those
 * compact or rotate a log.
 */
function crashingAtRareSteps(scenario: Scenario, first: number): (write: Write) => Promise<void> {
  let [count, usual, left] = [0, 0, maxImagesAtRareSteps];
  return async (write) => {
    const checks: Promise<void>[] = [];
    let steps = 0;
    scenario.steps.listener = () => {
      if (++steps <= usual || count < first || left-- <= 0) return;
      const states = [scenario.model.entries(), written(scenario.model.entries(), write)];
      const when = `at storage step ${steps} of write ${count + 1} (earlier writes had at most ${usual} steps)`;
      checks.push(awaitedLater(assertCrashImage(scenario, when, states)));
    };
    await scenario.write(write).finally(() => (scenario.steps.listener = undefined));
    if (count++ < first) usual = Math.max(usual, steps);
    await Promise.all(checks);
  };
}

function written(state: Map<string, Entry>, { ref, entry }: Write): Map<string, Entry> {
  if (entry === undefined) state.delete(referenceKey(ref));
  return entry === undefined ? state : state.set(referenceKey(ref), entry);
}

/**
 * Takes a crash image as each write is acknowledged. The writes start together, or staggered at the
 * given pace.
 */
export function crashAtAcknowledgements({
  pace,
  writes = 1,
}: { readonly pace?: Pace; readonly writes?: number } = {}): Step {
  return sizedStep(writes, async (scenario, random, size) => {
    if (!scenario.canCrash) return scenario.skipCrashStep();
    const { backend } = scenario;
    scenario.record(
      `start ${plural(size, "write")} ${pace === undefined ? "concurrently" : `a few ${pace} apart`}; take a crash image as each is acknowledged`,
    );
    const planned = scenario.plan(random, manyRefs(scenario, size));
    const [acknowledged, all] = [scenario.model.entries(), scenario.model.entries()];
    for (const write of planned) written(all, write);
    let count = 0;
    const calls = [];
    for (const [i, write] of planned.entries()) {
      const { ref, entry } = write;
      const call = scenario.issue(write);
      // `unchanged` is an acknowledgement too.
      const twin = entry !== undefined && i % 4 === 3 ? backend.apply(entry.as, entry.body) : call;
      const ended = Promise.race([call, twin]).then(async () => {
        written(acknowledged, write);
        // With many writes, check only the last one and likely batch boundaries.
        if (++count < size && size > fewWrites && !firstOfBatches.has(count)) return;
        const when = `right after the write of ${describeReference(ref)} was acknowledged (write ${count} of ${size})`;
        await assertCrashImage(scenario, when, [new Map(acknowledged), all]);
      });
      const rest = scenario.awaitLongCall(
        "one of the concurrent writes",
        Promise.all([twin, ended]),
      );
      calls.push(awaitedLater(Promise.all([scenario.expect(write, call), rest])));
      if (pace !== undefined) await pause(random, pace);
    }
    await Promise.all(calls);
  });
}

/**
 * Closes the store during `count` concurrent writes. Acknowledged writes must survive, and rejected
 * ones must not appear.
 */
export function closeDuringWrites({ count }: { readonly count: number }): Step {
  return sizedStep(count, (scenario, random, size) =>
    closeDuring("writes", scenario, random, size),
  );
}

/**
 * Closes the store during a restore of at least 30 resources, or during `count` writes if the
 * backend has no restore.
 */
export function closeDuringRestore({ count = 1 }: { readonly count?: number } = {}): Step {
  return sizedStep(count, (scenario, random, size) =>
    closeDuring("restore", scenario, random, size),
  );
}

async function closeDuring(
  verb: "writes" | "restore",
  scenario: Scenario,
  random: Random,
  size: number,
): Promise<void> {
  if (!scenario.isDurable) return scenario.skipStep(needs.reopen);
  if (scenario.others.length > 0) return scenario.skipStep(needs.singleHandle);
  const { backend, model } = scenario;
  const built =
    verb === "restore" && restores(scenario.capabilities)
      ? buildSnapshot(scenario, random, Math.max(30, size), { mayBeInterrupted: true })
      : undefined;
  scenario.record(
    `start ${built ? "a restore" : `${size} concurrent writes`}; close the store without waiting, and reopen it`,
  );
  const calls = issueAll(
    scenario,
    random,
    built ?? Array.from({ length: size }, () => scenario.ref(random)),
  );
  if (size < largeStepSize) await pause(random);
  const [{ kind }] = scenario.population.places;
  const watching = rejection(backend.watch(kind, undefined, scenario.bodies.fullestFormat(kind)));
  // `closeAndReopen` calls `close` again, and only that second call is awaited.
  const closing = awaitedLater(backend.close());
  await closeAndReopen(scenario);
  await scenario.awaitCall(
    "close, and a watch opened just before it,",
    Promise.all([closing, watching]),
  );
  enforcing("CORE-111", () =>
    assertEqual(
      backend.subscriberCount(),
      0,
      "subscriberCount after close was called while a watch was opening (CORE-111)",
    ),
  );
  const possible: Possible = new Map();
  const unknown: Write[] = [];
  for (const { key, entry, call } of calls) {
    const rejected = await enforcing("CORE-006", () =>
      scenario.awaitCall("a write before close (CORE-006)", rejection(call)),
    );
    if (rejected && !["closed", "not_found"].some((code) => BackendError.is(rejected.value, code)))
      violate(
        "CORE-006",
        `a write called before close (CORE-006) was rejected with ${show(rejected.value)}`,
      );
    const before = possible.get(key) ?? [model.present.get(key)?.entry];
    const isNone = BackendError.is(rejected?.value) && rejected.value.outcome === "none";
    possible.set(key, rejected === undefined ? [entry] : isNone ? before : [...before, entry]);
    if (rejected !== undefined && !isNone) unknown.push({ ref: refOf(key), entry });
  }
  await enforcing("CORE-006", () => learnOutcome(scenario, possible, "close (CORE-006)"));
  await decideLateWrites(scenario, random, unknown);
  // The model recorded only the last write of each resource, so it cannot verify a resumed watch.
  scenario.watches.forgetCursors();
}

/** Closes the store and continues with a new, empty one. */
export function switchToNewStore(): Step {
  return step(async (scenario) => {
    scenario.record("continue with a new, empty store");
    await scenario.watches.settle();
    await replaceWithNewStore(scenario);
  });
}

/**
 * Rewrites the resource that had the highest revision while the store reissues old revisions. If a
 * counter has gone back, this resource soon gets its own old revision again.
 */
export function rewritePastOldRevisions(): Step {
  return step(async (scenario, random) => {
    const { model } = scenario;
    const changes = [...new Set(model.log)].flatMap((key) => model.history(key));
    const owners = new Map(changes.map(({ revision = "", entry }) => [revision, entry?.ref]));
    const order = new Intl.Collator("en", { numeric: true });
    const ref = owners.get([...owners.keys()].sort(order.compare).at(-1) ?? "");
    if (ref === undefined) return;
    scenario.record(
      `apply ${describeReference(ref)} until it gets a revision that no resource has had`,
    );
    do await scenario.apply(scenario.bodies.fresh(random, ref));
    while (owners.delete(model.present.get(referenceKey(ref))?.revision ?? ""));
  });
}
