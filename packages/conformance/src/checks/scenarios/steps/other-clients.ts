/** Steps with additional handles of the store, and with other clients of its system. */

import { referenceKey, type StoreBackend } from "@engenho/sdk";
import { rejection } from "../../assertions.ts";
import { mapConcurrently } from "../../map-concurrently.ts";
import { noteProgress } from "../../../stores/leaks/requirement-scope.ts";
import { closeHandles, reopenClosed, replaceWithNewStore } from "../lifecycle.ts";
import { sameBytes } from "../model.ts";
import { needs } from "../needs.ts";
import { awaitedLater, type Pace, paces, pause } from "../pause.ts";
import { plural } from "../plural.ts";
import { describeReference } from "../references.ts";
import type { Scenario, Write } from "../scenario.ts";
import { runStep, sizedStep, type Step, step } from "../step.ts";
import { catchUp, useHandle, verifyGet, verifyState } from "../verify.ts";
import { eachVerbAfter } from "./reopening.ts";
import { manyRefs } from "./snapshots.ts";
import { enforcing } from "../../violations.ts";

/** Only the first resources of a burst are written repeatedly, which keeps a large burst short. */
const rewrittenResources = 140;

const concurrentClients = 40;

export const isShared = ({ capabilities, context }: Scenario): boolean =>
  capabilities.sharing === "shared" && context.subject.reopen !== undefined;
export const hasExternalWriter = (scenario: Scenario): boolean =>
  scenario.capabilities.externalWrites &&
  (scenario.context.subject.outside !== undefined || isShared(scenario));

/**
 * Opens another handle while five clients write. Each resource is written once, so a missed change
 * stays missed.
 */
export function openHandleDuringWrites({
  pace,
  writes = 1,
}: { readonly pace?: Pace; readonly writes?: number } = {}): Step {
  return sizedStep(writes, async (scenario, random, size) => {
    const { capabilities, backend } = scenario;
    if (scenario.context.subject.reopen === undefined) return scenario.skipStep("a reopen() hook");
    if (scenario.others.length >= 2) await runStep(closeSecondHandle(), scenario, random);
    const isAlone = !isShared(scenario) && hasExternalWriter(scenario) && scenario.isDurable;
    scenario.record(
      `${isAlone ? "reopen the store" : "open another handle"} while other clients write`,
    );
    if (isAlone) await scenario.externalWriter();
    if (isAlone) await closeHandles(scenario);
    let isOpening = true;
    const queue = random.some(manyRefs(scenario, size), size).values();
    const busy = Promise.withResolvers<void>();
    const client = async (delay: number): Promise<void> => {
      // Stagger the clients, so that a write lands in every phase of opening.
      for (let i = 0; i < delay; i++) await pause(random, pace);
      for (const ref of queue) {
        const write = scenario.change(random, ref);
        await (isAlone ? externalWrite(scenario, write) : scenario.write(write)).finally(
          busy.resolve,
        );
        await pause(random, pace);
        if (!isOpening) return;
      }
    };
    const open = async (): Promise<void> => {
      await busy.promise;
      await pause(random, pace);
      if (isAlone) return await reopenClosed(scenario);
      const opening = scenario.instance.openAgain();
      if (capabilities.sharing === "shared")
        scenario.others.push(await scenario.awaitLongCall("open", opening));
      else if (capabilities.sharing === "exclusive")
        await enforcing("CORE-017", () =>
          scenario.assertRejected(
            "opening a second handle of an exclusive store (CORE-017)",
            opening,
            ["locked"],
          ),
        );
      else if ((await rejection(opening)) === undefined) await (await opening).close();
    };
    await Promise.all([open().finally(() => (isOpening = false)), ...[0, 1, 2, 3, 4].map(client)]);
    await useHandle(scenario, scenario.handles.at(-1) ?? backend);
    scenario.record("read everything");
    await verifyState(scenario, random);
  });
}

/** Closes the second handle, if there is one. */
export function closeSecondHandle(): Step {
  return step(async (scenario) => {
    const closed = scenario.others.shift();
    if (closed === undefined) return;
    await scenario.awaitCall("close of a handle", closed.close());
    await scenario.watches.ended(closed);
    await useHandle(scenario, scenario.instance.backend);
    scenario.record("close the second handle");
  });
}

/**
 * Closes the first handle, which may own a connection or poller that the others share. Then
 * continues with a new store.
 */
export function closeFirstHandle(): Step {
  return step(async (scenario, random) => {
    const { backend: first } = scenario.instance;
    if (scenario.others.length === 0) return scenario.skipStep(needs.sharing);
    await scenario.awaitCall("close of the first handle", first.close());
    await scenario.watches.ended(first);
    for (const handle of scenario.others) {
      await useHandle(scenario, handle);
      scenario.record("with the first handle closed, write and read everything");
      await scenario.writeAll(scenario.plan(random, scenario.population.refs));
      await verifyState(scenario, random);
    }
    await replaceWithNewStore(scenario);
  });
}

/**
 * Compares every handle with the model. Watches come first, because a read could prompt a handle to
 * catch up.
 */
export function verifyAllHandles(): Step {
  return step(async (scenario, random) => {
    await scenario.watches.settle();
    for (const handle of scenario.handles) {
      scenario.backend = handle;
      scenario.record("read everything");
      await catchUp(scenario);
      await verifyState(scenario, random);
    }
  });
}

/**
 * Writes long and short bodies through all handles concurrently, so that writes commit in a
 * different order than they start.
 */
export function writeThroughAllHandles({ count = 1 }: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    const { handles } = scenario;
    if (handles.length === 1) return scenario.skipStep(needs.sharing);
    for (const handle of handles) await useHandle(scenario, handle);
    scenario.record(
      `${size} applies and deletes of different resources through ${handles.length} handles concurrently`,
    );
    const calls = [];
    for (const [i, ref] of manyRefs(scenario, size).entries()) {
      const write =
        i % 7 === 0
          ? { ref, entry: scenario.bodies.randomEntry(random, ref, "large") }
          : scenario.change(random, ref);
      scenario.backend = handles[i % handles.length] as StoreBackend;
      calls.push(awaitedLater(scenario.write(write)));
      await pause(random, paces[Math.floor((3 * i) / size)]);
    }
    await Promise.all(calls);
    await runStep(verifyAllHandles(), scenario, random);
  });
}

export async function externalWrite(scenario: Scenario, { ref, entry }: Write): Promise<void> {
  const writer = await scenario.externalWriter();
  await (entry === undefined ? writer.remove(ref) : writer.put(entry.envelope));
  noteProgress();
  // Another client's write need not survive a power loss.
  scenario.isOriginal = false;
  // The previous change may be merged with this one into one event, so treat it as external too.
  const last = scenario.model.history(referenceKey(ref)).at(-1);
  if (last !== undefined) last.by = undefined;
  scenario.model.write(referenceKey(ref), entry);
}

export async function externalWriteAll(
  scenario: Scenario,
  writes: readonly Write[],
  clients: number = concurrentClients,
): Promise<void> {
  await mapConcurrently(writes, clients, (write) => externalWrite(scenario, write));
}

/** Another client writes or removes `count` resources. */
export function writeExternally({ count = 1 }: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    if (!hasExternalWriter(scenario)) return scenario.skipStep(needs.externalWrites);
    for (const ref of random.some(scenario.population.refs, size)) {
      const odd = scenario.bodies.randomEntry(random, ref);
      const isNew = !scenario.model
        .history(referenceKey(ref))
        .some(({ entry }) => entry?.value === odd.value || sameBytes(entry, odd));
      const write =
        isNew && random.chance(0.3) ? { ref, entry: odd } : scenario.change(random, ref);
      const { entry } = write;
      scenario.record(
        `another client ${entry === undefined ? "removes" : "writes"} ${describeReference(ref)}`,
      );
      await externalWrite(scenario, write);
    }
    if (random.chance(0.5)) await scenario.watches.settle();
    await catchUp(scenario);
    await verifyState(scenario, random);
  });
}

/**
 * Another client changes a resource and reverts it before the handle reads. Only the revision shows
 * the change.
 */
export function changeAndRevertExternally(): Step {
  return step(async (scenario, random) => {
    if (!hasExternalWriter(scenario)) return scenario.skipStep(needs.externalWrites);
    for (const deletes of [0, 1]) {
      const entry = scenario.bodies.fresh(random, scenario.ref(random));
      const { ref, as } = entry;
      scenario.record(
        `apply ${describeReference(ref)}; another client ${deletes ? "removes" : "replaces"} it, and writes the original body again`,
      );
      await scenario.apply(entry);
      await scenario.watches.settle();
      await externalWrite(scenario, scenario.change(random, ref, deletes));
      await externalWrite(scenario, { ref, entry });
      await catchUp(scenario);
      await verifyGet(scenario, ref, as);
      await scenario.watches.settle();
    }
  });
}

/**
 * Another client makes more changes than a change stream batches or retains, while the handle is
 * idle.
 */
export function floodExternally({ count = 1 }: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    if (!hasExternalWriter(scenario)) return scenario.skipStep(needs.externalWrites);
    scenario.record(
      `another client writes and removes ${plural(size, "resource")} without a pause`,
    );
    // If reads can lag, an intermediate state could still appear later, so write each resource only
    // once.
    const repeated = scenario.capabilities.reads === "linearizable" ? rewrittenResources : 0;
    await mapConcurrently(manyRefs(scenario, size), concurrentClients, async (ref, i) => {
      // Write some resources several times in a row, because a stream may merge the changes in one
      // batch.
      for (let left = i < repeated ? i % 4 : 0; left >= 0; left--)
        await externalWrite(scenario, scenario.change(random, ref, 0.5));
    });
    await runStep(verifyAllHandles(), scenario, random);
  });
}

/**
 * One step per verb, in which that verb is the first call after an external change. The body's
 * length stays the same.
 */
export const firstCallsAfterExternalWrite: readonly Step[] = eachVerbAfter(
  async (scenario, random) => {
    if (!hasExternalWriter(scenario)) return undefined;
    const own = scenario.bodies.fresh(random, scenario.ref(random));
    const { ref, as } = own;
    const [entry, created] = [
      scenario.bodies.fresh(random, ref, as),
      { ...ref, name: `new-${own.value}` },
    ];
    scenario.record(
      `apply and get ${describeReference(ref)}; another client replaces it and creates another resource`,
    );
    await scenario.apply(own);
    await verifyGet(scenario, ref, as);
    for (const deletes of [0, 1]) await scenario.write(scenario.change(random, created, deletes));
    await externalWrite(scenario, scenario.change(random, created));
    await externalWrite(scenario, { ref, entry });
    await catchUp(scenario);
    return entry;
  },
);
