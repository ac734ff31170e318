/** Turns open parts into the store that a command or program uses. */

import { type StoreBackend, wrapBackend } from "@engenho/sdk";
import { at } from "../files/read-input.ts";
import type { OpenMode } from "../stores/open-options.ts";
import type { OpenPurpose } from "./purpose.ts";
import { Coordinator } from "./coordinator.ts";
import { Fence } from "./fence.ts";
import { FencedPart } from "./fenced-part.ts";
import type { Part } from "./part.ts";
import { refuseOnePart } from "./part-snapshot.ts";
import type { Parts } from "./parts.ts";
import { type Decision, leavesChangeUnfinished } from "./rules/decide.ts";
import { findProblems } from "./rules/problems.ts";
import { askingAllParts } from "./unrecorded-routes.ts";
import { warningsAtClose, warningsAtStart } from "./warnings.ts";

/** @throws BackendError with a line of the cluster file. The caller closes the parts. */
export async function openMix(
  parts: Parts,
  mode: OpenMode,
  purpose: OpenPurpose,
): Promise<StoreBackend> {
  const { restore, isProgram, report } = purpose;
  const coordinator = new Coordinator(parts, mode, purpose);
  const isReader = mode === "read" || mode === "preview" || isProgram === true;
  const decision = await at(parts.face.store.place, () =>
    restore === undefined
      ? coordinator.run({ action: isReader ? "read" : "write" })
      : prepareRestore(parts, coordinator, restore, isReader),
  );
  const { hasRecordedRoutes } = coordinator;
  for (const line of warningsAtStart(parts, decision, purpose, hasRecordedRoutes)) report?.(line);
  const { onDamage = (line: string): void => report?.(`warning: ${line}`) } = purpose;
  for (const { address } of parts.all.filter((part) => part.hasDamagedRecord))
    onDamage(
      `the mix record in ${address} is damaged, so an old copy of that part would go unnoticed: the next engenho apply or serve repairs it`,
    );
  // Until a writer ends an interrupted change, a retired part may have the only current record.
  if (hasRecordedRoutes && !leavesChangeUnfinished(decision)) await parts.closeRetired();
  const store =
    restore === undefined
      ? fencedStore(parts, coordinator, decision)
      : restoreTarget(parts, coordinator, purpose);
  let closing: Promise<void> | undefined;
  const close = async (): Promise<void> => {
    for (const line of warningsAtClose(parts, purpose)) report?.(line);
    try {
      await store.close();
    } finally {
      await parts.closeRetired();
    }
  };
  return wrapBackend(store, { close: () => (closing ??= close()) });
}

/**
 * Checks the restore before anything changes. Resources then move first if the mix is sound, so
 * that the command can see which of them the restore has to keep.
 */
async function prepareRestore(
  parts: Parts,
  coordinator: Coordinator,
  { snapshot, options, record, isReplacing, checkCount }: NonNullable<OpenPurpose["restore"]>,
  isDryRun: boolean,
): Promise<Decision> {
  const check = async ({ layout, matches, hasMisplaced }: Decision): Promise<void> => {
    if (record !== undefined) refuseOnePart(record, layout);
    const counts = parts.all.map(({ store }) => store.diagnostics().counts);
    checkCount(counts.reduce((sum, { resources, damaged }) => sum + resources + damaged, 0));
    if (hasMisplaced || matches.some(({ fault }) => fault !== undefined))
      await parts.assemble().store.checkRestore(snapshot, options);
  };
  const action = isReplacing ? "restore" : "write";
  const decision = await coordinator.run({ action, isCheck: true, check });
  const isSound = findProblems(decision, false).length === 0;
  if (isDryRun || !isSound || !decision.hasMisplaced) return decision;
  return coordinator.run({ action: "write" });
}

/** The command reads this store only to plan its restore, so it may be half restored. */
function restoreTarget(
  parts: Parts,
  coordinator: Coordinator,
  { report }: OpenPurpose,
): StoreBackend {
  return parts.assemble({
    storeOf: (part) => restoredThrough(coordinator, part, part.store),
    async aroundRestore(restore) {
      const { matches } = await coordinator.run({ action: "restore", restore });
      for (const { part, fault } of matches)
        if (fault !== undefined) report?.(`the snapshot replaces the lost part ${part.address}`);
    },
  }).store;
}

function fencedStore(parts: Parts, coordinator: Coordinator, decision: Decision): StoreBackend {
  const fence = new Fence({
    parts: () => parts.fenced,
    standing: () => coordinator.standing(),
    record: () => coordinator.run({ action: "write" }),
  });
  const mayBeElsewhere = (): boolean =>
    decision.isShared && decision.layout !== undefined && !coordinator.hasRecordedRoutes;
  // A store that is no longer mixed gets back what a mix lacks, such as positions.
  if (parts.plan.routes.length === 0 && decision.answer === "open" && !mayBeElsewhere()) {
    const part = parts.of(parts.plan.otherwise);
    return fence.around(new FencedPart(fence, part, part.slot.view()).store);
  }
  const fenced: FencedPart[] = [];
  const assembly = parts.assemble({
    storeOf(part) {
      const one = new FencedPart(fence, part);
      fenced.push(one);
      return restoredThrough(coordinator, part, one.store);
    },
    async aroundRestore(restore) {
      await Promise.all(fenced.map((one) => one.flushed()));
      await fence.change(() => coordinator.run({ action: "restore", restore }));
    },
  });
  return fence.around(mayBeElsewhere() ? askingAllParts(assembly, mayBeElsewhere) : assembly.store);
}

function restoredThrough(coordinator: Coordinator, part: Part, store: StoreBackend): StoreBackend {
  return wrapBackend(store, {
    restore: (snapshot, options) =>
      coordinator.restorePart(part, () => part.store.restore(snapshot, options)),
  });
}
