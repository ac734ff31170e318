/** Steps in which the handle competes with another client. */

import { BackendError, referenceKey } from "@engenho/sdk";
import { fail, isOutage, rejection } from "../../checkers/assertions.ts";
import { keepsBytes } from "../../fixtures/kind-capabilities.ts";
import { restores } from "../../fixtures/snapshot-capabilities.ts";
import { settleWithin } from "../../runner/deadline.ts";
import { errorLine } from "../../runner/error-line.ts";
import { nextTurn } from "../../runner/next-turn.ts";
import { hitLimit, resultTimeoutMs } from "../../runner/result-timeout.ts";
import { withRevision } from "../conditions.ts";
import { needs } from "../needs.ts";
import { paces, pause } from "../pause.ts";
import { plural } from "../plural.ts";
import { describeReference, unique } from "../references.ts";
import type { Scenario } from "../scenario.ts";
import { runStep, sizedStep, type Step, step } from "../step.ts";
import { catchUp, verifyGet, verifyList, verifyState } from "../verify.ts";
import { externalWrite, externalWriteAll, isShared, verifyAllHandles } from "./other-clients.ts";
import { learnOutcome, settleWrite } from "./outcome.ts";
import { applyMany, buildSnapshot, manyRefs } from "./snapshots.ts";
import { watchAll } from "./watches.ts";

/** Makes conditional writes right after another client has made their revision stale, without a read in between. */
export function writeWithStaleRevision(): Step {
  return step(async (scenario, random) => {
    for (const action of ["replaces", "removes", "changes and changes back"])
      for (const verb of ["replace", "delete", "create"] as const) {
        const [ref] = random.some(
          scenario.population.refs.filter((each) => scenario.supports(verb, each)),
          1,
        );
        if (ref === undefined || (verb === "create" && action !== "replaces")) continue;
        const revision = () => scenario.model.present.get(referenceKey(ref))?.revision ?? "absent";
        const own = scenario.change(random, ref, 0);
        const what = `a conditional ${verb} of ${describeReference(ref)}, which another client ${verb === "create" ? "creates" : action} first`;
        scenario.record(what);
        await (verb === "create" ? scenario.delete(ref) : scenario.write(own));
        const ifRevision = revision();
        const write = scenario.change(random, ref, verb === "delete" ? 1 : 0);
        await externalWrite(scenario, scenario.change(random, ref, action === "removes" ? 1 : 0));
        if (action.endsWith("back")) await externalWrite(scenario, own);
        const isGone = verb === "delete" && action === "removes";
        await scenario.assertRejected(
          what,
          scenario.issue(write, { ifRevision }),
          isGone ? ["conflict", "not_found"] : ["conflict"],
        );
        await catchUp(scenario);
        await verifyGet(scenario, ref, scenario.bodies.fullestFormat(ref.kind));
        if (
          verb !== "create" &&
          !isGone &&
          scenario.supports(action === "removes" ? "create" : verb, ref)
        )
          await scenario.write(
            write,
            withRevision(revision(), true, " with the revision from the other client's change"),
          );
      }
  });
}

/**
 * After each change by another client, the handle applies its own last body, applies the other client's body, or
 * deletes.
 */
export function writeAfterExternalChange(): Step {
  return step(async (scenario, random) => {
    const ref = scenario.ref(random);
    const own = scenario.change(random, ref, 0);
    for (const round of [0, 1, 2, 3, 4, 5, 6, 7]) {
      const theirs = scenario.change(random, ref, [1, 4].includes(round) ? 1 : 0);
      const isCopy = round === 3 && keepsBytes(scenario.capabilities, ref.kind);
      scenario.record(
        `another client ${theirs.entry ? "writes" : "removes"} ${describeReference(ref)}; then the handle writes it`,
      );
      await externalWrite(scenario, theirs);
      await catchUp(scenario);
      await ([4, 5, 7].includes(round)
        ? scenario.delete(ref)
        : scenario.write(isCopy ? theirs : own));
    }
  });
}

/**
 * Another client and the handle replace one resource in turn. A late external change then surfaces in a later round.
 */
export function alternateWithExternalWrites({ times = 1 }: { readonly times?: number } = {}): Step {
  return sizedStep(times, async (scenario, random, size) => {
    const ref = scenario.ref(random);
    scenario.record(
      `another client replaces ${describeReference(ref)}, and the handle replaces it immediately afterwards, ${plural(size, "time")}`,
    );
    for (let i = 0; i <= size; i++) {
      if (i > 0) await externalWrite(scenario, scenario.change(random, ref, 0));
      await scenario.write(scenario.change(random, ref, 0));
      await verifyGet(scenario, ref, scenario.format(random, ref.kind));
      await verifyList(scenario, ref.kind, undefined, scenario.format(random, ref.kind));
    }
  });
}

/** The handle and another client concurrently write `count` separate resources each. */
export function writeAlongsideExternalClient({
  count = 1,
}: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    scenario.record(
      `the handle and another client each write ${size} separate resources concurrently`,
    );
    const writes = scenario.plan(random, manyRefs(scenario, 2 * size));
    await Promise.all([
      scenario.writeAll(writes.slice(size), 1),
      externalWriteAll(scenario, writes.slice(0, size), 1),
    ]);
    await runStep(verifyAllHandles(), scenario, random);
  });
}

/** Another client creates resources during a restore. Each may or may not remain, but reads and watches must agree. */
export function createExternallyDuringRestore({
  count = 1,
}: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    if (scenario.capabilities.reads !== "linearizable")
      return scenario.skipStep(needs.linearizable);
    const built = buildSnapshot(scenario, random, size);
    scenario.record(`restore ${built.text} while another client creates ${size} others`);
    const writes = scenario.plan(
      random,
      manyRefs(scenario, size).map((ref) => ({
        ...ref,
        name: `${ref.name}-${scenario.model.log.length}`,
      })),
    );
    await Promise.all([
      scenario.awaitLongCall("restore", scenario.backend.restore(built.bytes)),
      externalWriteAll(scenario, writes, 1),
    ]);
    scenario.model.restore(built.entries);
    await learnOutcome(
      scenario,
      new Map(writes.map(({ ref, entry }) => [referenceKey(ref), [undefined, entry]])),
      "a restore",
    );
    await verifyState(scenario, random);
  });
}

/** Another client writes, and the model is not updated: a backend without `externalWrites` must show none of it. */
export function writeExternallyUnseen(): Step {
  return step(async (scenario, random) => {
    scenario.record(
      "another client replaces a resource and creates one, which the handle must not show",
    );
    const ref = scenario.ref(random);
    for (const each of [ref, { ...ref, name: "theirs" }])
      await (await scenario.externalWriter()).put(scenario.bodies.fresh(random, each).envelope);
    await verifyGet(scenario, ref, scenario.bodies.fullestFormat(ref.kind));
  });
}

/**
 * Disconnects the handle during writes while another client keeps writing. The handle must reconnect by itself, and
 * its watches must continue or report the outage.
 */
export function disconnectDuringWrites({
  externalWrites = 1,
}: { readonly externalWrites?: number } = {}): Step {
  return sizedStep(externalWrites, async (scenario, random, size) => {
    const { backend, model, bodies, population, watches } = scenario;
    const [place] = population.places;
    const format = bodies.fullestFormat(place.kind);
    scenario.record(
      `break the connection during writes; another client writes ${plural(size, "resource")}, some several times; allow reconnecting`,
    );
    if (watches.readers.length === 0) await runStep(watchAll(), scenario, random);
    // Leave an empty store empty, to test a handle that has no position yet.
    const length = model.log.length === 0 ? 0 : 12;
    const cut = Array.from({ length }, (_, i) => ({ ...place, name: `cut-${i}` }));
    await scenario.writeAll(scenario.plan(random, cut, 0));
    const calls = [];
    // Stagger the calls, so that the disconnect hits an apply and a delete at each stage.
    for (const [i, ref] of cut.entries()) {
      const write = scenario.change(random, ref, i % 2);
      calls.push({ write, call: scenario.issue(write) });
      if (i % 2 === 1) await (size % 3 === 1 ? nextTurn() : pause(random, paces[size % 3]));
    }
    const reconnect = await scenario.instance.disconnect?.();
    const theirs = scenario.change(random, { ...place, name: `theirs-${model.log.length}` });
    let reading: ReturnType<typeof rejection>;
    try {
      // An external writer that is a handle was disconnected too, so open a new one.
      scenario.forgetExternalWriter();
      await scenario.externalWriter();
      const refs = unique([...population.refs, ...manyRefs(scenario, size)]).slice(0, size);
      await externalWrite(scenario, theirs);
      for (const count of [4, 6])
        await externalWriteAll(scenario, scenario.plan(random, refs.slice(0, count), 0.6));
      await externalWriteAll(scenario, scenario.plan(random, refs, 0.6));
      reading = rejection(backend.get(theirs.ref, format));
      await settleWithin(reading, 50);
    } finally {
      await reconnect?.();
    }
    if (
      BackendError.is((await reading)?.value, "not_found") &&
      scenario.capabilities.reads === "linearizable"
    )
      fail(
        "a get during or just after a disconnect returned not_found for a resource that another client had created, although reads are declared linearizable (EXT-001)",
      );
    await waitForReconnect(scenario);
    await catchUp(scenario);
    for (const { write, call } of calls) await settleWrite(scenario, random, write, call);
    await settleAfterOutage(scenario);
  });
}

/** While the handle is disconnected, another handle makes `appliesBefore` applies and then one large restore. */
export function restoreWhileDisconnected({
  appliesBefore,
  count = 1,
}: {
  readonly appliesBefore: number;
  readonly count?: number;
}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    if (!isShared(scenario)) return scenario.skipStep(needs.sharing);
    if (!restores(scenario.capabilities)) return scenario.skipStep(needs.restore);
    const reconnect = await scenario.instance.disconnect?.();
    try {
      scenario.others.push((scenario.backend = await scenario.instance.openAgain()));
      scenario.record(
        `while the first handle is disconnected, restore ${plural(size, "resource")} between the following applies`,
      );
      await runStep(applyMany({ count: appliesBefore }), scenario, random);
      await scenario.restore(buildSnapshot(scenario, random, size));
      await runStep(applyMany({ count: 2 }), scenario, random);
    } finally {
      await reconnect?.();
    }
    scenario.backend = scenario.instance.backend;
    await waitForReconnect(scenario);
    await runStep(verifyAllHandles(), scenario, random);
  });
}

/**
 * Another client writes while the handle is disconnected, and the system then discards its change history. The handle
 * cannot replay those changes, so it must notice the gap and reload.
 */
export function compactWhileDisconnected({
  externalWrites,
}: {
  readonly externalWrites: number;
}): Step {
  return sizedStep(externalWrites, async (scenario, random, size) => {
    const [place] = scenario.population.places;
    const refs = Array.from({ length: size }, (_, i) => ({ ...place, name: `compacted-${i}` }));
    scenario.record(
      `break the connection; another client writes or removes ${plural(size, "resource")}; discard the change history with compact(); another client writes once more; allow reconnecting`,
    );
    await scenario.writeAll(scenario.plan(random, refs, 0));
    await scenario.watches.settle();
    const reconnect = await scenario.instance.disconnect?.();
    try {
      scenario.forgetExternalWriter();
      await scenario.externalWriter();
      await externalWriteAll(scenario, scenario.plan(random, refs, 0.5));
      // Some systems cannot discard their newest change, so make that one irrelevant.
      await externalWrite(
        scenario,
        scenario.change(random, { ...place, name: "before-compaction" }, 0),
      );
      await scenario.instance.compact?.();
      await externalWrite(
        scenario,
        scenario.change(random, { ...place, name: "after-compaction" }, 0),
      );
    } finally {
      await reconnect?.();
    }
    if (reconnect === undefined)
      scenario.notes.add(
        "disconnect() returns no function, so the handle may have reconnected before the history was compacted",
      );
    await waitForReconnect(scenario);
    await catchUp(scenario);
    scenario.record("read what the other client wrote before the compaction");
    for (const ref of refs) await verifyGet(scenario, ref, scenario.bodies.fullestFormat(ref.kind));
    await settleAfterOutage(scenario);
  });
}

/** Each watch must catch up, or reject with `unavailable` or `timeout`. Those that reject are closed. */
async function settleAfterOutage({ watches }: Scenario): Promise<void> {
  for (const reader of watches.readers) {
    const failure = await rejection(reader.settle());
    if (failure === undefined) continue;
    if (!isOutage(failure.value)) throw failure.value;
    await rejection(watches.end(reader, ["close"]));
  }
}

/** Waits until the handle can list again. */
async function waitForReconnect({ backend, bodies, model, population }: Scenario): Promise<void> {
  const [{ kind }] = population.places;
  for (const end = performance.now() + resultTimeoutMs() + 10 * model.log.length; ;) {
    const rejected = await rejection(backend.list(kind, undefined, bodies.fullestFormat(kind)));
    if (rejected === undefined) break;
    if (!BackendError.is(rejected.value) || !rejected.value.retryable) throw rejected.value;
    if (performance.now() > end)
      hitLimit(`the handle did not reconnect: ${errorLine(rejected.value)}`);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
}
