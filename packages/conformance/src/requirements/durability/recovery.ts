/** Durability requirements about crashes while a store is being created or recovered. */

import { assertResolves } from "../../checks/assertions.ts";
import { restores } from "../../checks/fixtures/snapshot-capabilities.ts";
import { crashThenWrite, scenarioNeeding } from "../../checks/scenarios/index.ts";
import { awaitedLater } from "../../checks/scenarios/pause.ts";
import { isQuick } from "../../stores/check-settings.ts";
import type { Context, Instance } from "../../stores/context.ts";
import { type Condition, hookCondition } from "../applicability.ts";
import { durabilityMust, inSection } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { type CrashingStore, openCrashingStore } from "./crash-points.ts";
import {
  afterWrite,
  assertAcceptsWrite,
  assertState,
  nameOf,
  perform,
  type State,
  stateOf,
  type Write,
} from "./store-state.ts";

const hasSteps: Condition = hookCondition(
  "steps",
  "the subject has `steps`",
  (_, { steps }) => steps === true,
);

export const recoveryRequirements: readonly Requirement[] = inSection("crashes", [
  durabilityMust({
    id: "DUR-005",
    title:
      "What a store shows after recovering from a crash, and every write that it acknowledges afterwards, survives the next crash. Older data does not reappear.",
    why: "Crashes often repeat, and replaying a journal twice restores data that has since been replaced.",
    fix: "Durably clear a journal or intent record after applying it and before the next write.",
    reliesOn: ["DUR-008", "DUR-011"],
    check: scenarioNeeding(
      "crash",
      crashThenWrite({ verb: "writes", at: 1 }),
      crashThenWrite({ verb: "restore", at: 1 }),
      crashThenWrite({ verb: "restore", at: 6 }),
    ),
  }),
  durabilityMust({
    id: "DUR-009",
    title:
      "A crash at any step of creating a store leaves a store that opens, is empty and accepts writes.",
    why: "A half-created store can be neither opened nor created again, because its directory is no longer empty.",
    fix: "Write the store's marker file under a temporary name, and rename it into place as the last step.",
    check: crashWhileCreating,
    appliesTo: hasSteps,
  }),
  durabilityMust({
    id: "DUR-010",
    title:
      "A crash at any step of recovery from an earlier crash loses nothing: acknowledged writes are present, and the in-flight write is either complete or absent.",
    why: "A machine in a reboot loop interrupts recovery again and again.",
    fix: "Make every recovery step idempotent, and remove the journal last.",
    cost: "slow",
    check: crashWhileRecovering,
    appliesTo: hasSteps,
  }),
]);

const start: State = new Map([
  ["a", "old"],
  ["b", "old"],
]);

/** A replace, a delete and a restore, each starting from `start`. */
function writesOf({ capabilities }: Context): readonly Write[] {
  const restored: State = new Map(["a", "c"].map((name) => [name, "restored"]));
  return [
    { verb: "apply", name: "a", value: "new" },
    { verb: "delete", name: "a" },
    // A resumable restore is a series of single writes, which DUR-008 covers.
    ...(restores(capabilities) && capabilities.restore === "atomic"
      ? [{ verb: "restore", state: restored } as const]
      : []),
  ];
}

async function crashWhileCreating(context: Context): Promise<void> {
  const ends: Promise<Instance>[] = [];
  let isOpening = true;
  const store = await context.openAnother((made, kind) => {
    if (isOpening && kind === "change") ends.push(awaitedLater(made.left("crash")));
  });
  isOpening = false;
  if (ends.length === 0) context.notApplicable("creating a store reports no storage steps");
  for (const [step, opening] of ends.entries()) {
    const what = `after a crash at step ${step + 1} of ${ends.length} of creating the store`;
    const end = await assertResolves(opening, `opening the store ${what}`);
    assertState(await stateOf(end.backend, what), [new Map()], `the resources ${what}`);
    const write: Write = { verb: "apply", name: "a", value: "new" };
    await assertAcceptsWrite(end, write, new Map(), what, {
      probes: true,
      reopens: reopens(context),
    });
    await end.discard();
  }
  await store.discard();
}

async function crashWhileRecovering(context: Context): Promise<void> {
  let crashPoints = 0;
  for (const write of writesOf(context)) {
    if (crashPoints > 0 && isQuick(context.size))
      return context.noteSize(
        `${context.size} mode tested the recovery from only one kind of write`,
      );
    const { store, lastWrite } = await openStarted(context);
    const ends: Promise<Instance>[] = [];
    let isOpening = true;
    const opened = await lastWrite(
      () => perform(store.backend, write),
      nameOf(write),
      (opening, kind) => {
        if (isOpening && kind === "change") ends.push(awaitedLater(opening.left("crash")));
      },
    );
    isOpening = false;
    crashPoints += ends.length;
    for (const { end } of opened) await end.discard();
    for (const [point, opening] of ends.entries()) {
      const what = `after a crash during "${nameOf(write)}" and a second crash at step ${point + 1} of ${ends.length} of recovery`;
      const end = await assertResolves(opening, `opening the store ${what}`);
      const allowed = [start, afterWrite(start, write)];
      assertState(await stateOf(end.backend, what), allowed, `the resources ${what}`);
      if (write.verb === "apply" && reopens(context))
        await assertAcceptsWrite(end, write, start, what, { probes: true, reopens: true });
      await end.discard();
    }
    await store.discard();
  }
  if (crashPoints === 0) context.notApplicable("recovering from a crash reports no storage steps");
}

async function openStarted(context: Context): Promise<CrashingStore> {
  const ending = await openCrashingStore(context, "crash");
  for (const [name, value] of start)
    await perform(ending.store.backend, { verb: "apply", name, value });
  return ending;
}

const reopens = ({ subject, size }: Context): boolean =>
  subject.reopen !== undefined && !isQuick(size);
