/** DUR: ends while a store is made, and while one is opened that had not ended well. */

import type { CheckContext, Instance } from "../../runner/check-context.ts";
import { assertResolves } from "../../checkers/assertions.ts";
import { isQuickLook } from "../../runner/check-settings.ts";
import { awaitedLater } from "../../scenarios/pause.ts";
import { restores } from "../../fixtures/snapshot-claims.ts";
import { recover, scriptedWith } from "../../scenarios/index.ts";
import { durabilityMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { type EndingStore, openEnding } from "./moments.ts";
import {
  afterWrite,
  assertState,
  assertTakes,
  nameOf,
  perform,
  type State,
  stateOf,
  type Write,
} from "./store-state.ts";

const hasSteps: NonNullable<Requirement["appliesTo"]> = (_, { steps }) => steps === true;

export const durabilityOpeningRequirements: readonly Requirement[] = [
  durabilityMust({
    id: "DUR-005",
    title:
      "What a store shows after recovering from a crash, and every write that it acknowledges afterwards, survives the next crash. Older data does not reappear.",
    why: "Crashes often repeat, and replaying a journal twice restores data that has since been replaced.",
    fix: "Durably clear a journal or intent record after applying it and before the next write.",
    check: scriptedWith(
      "crash",
      recover("writes", 1),
      recover("restore", 1),
      recover("restore", 6),
    ),
  }),
  durabilityMust({
    id: "DUR-009",
    title:
      "A crash at any step of creating a store leaves a store that opens, is empty and accepts writes.",
    why: "A half-created store can be neither opened nor created again, because its directory is no longer empty.",
    fix: "Write the store's marker file under a temporary name, and rename it into place as the last step.",
    check: newStoresEndAnywhere,
    appliesTo: hasSteps,
  }),
  durabilityMust({
    id: "DUR-010",
    title:
      "A crash at any step of recovery from an earlier crash loses nothing: acknowledged writes are present, and the in-flight write is either complete or absent.",
    why: "A machine in a reboot loop interrupts recovery again and again.",
    fix: "Make every recovery step idempotent, and remove the journal last.",
    check: recoveriesEndAnywhere,
    appliesTo: hasSteps,
  }),
];

const start: State = new Map([
  ["a", "old"],
  ["b", "old"],
]);

/** A replacement, a deletion and a restore of the start. */
function writesOf({ capabilities }: CheckContext): readonly Write[] {
  const restored: State = new Map(["a", "c"].map((name) => [name, "restored"]));
  return [
    { verb: "apply", name: "a", value: "new" },
    { verb: "delete", name: "a" },
    // One by one, a restore is as many writes: DUR-008 has them.
    ...(restores(capabilities) && capabilities.restore === "atomic"
      ? [{ verb: "restore", state: restored } as const]
      : []),
  ];
}

async function newStoresEndAnywhere(context: CheckContext): Promise<void> {
  const ends: Promise<Instance>[] = [];
  let isOpening = true;
  const store = await context.openAnother((made, kind) => {
    if (isOpening && kind === "change") ends.push(awaitedLater(made.left("crash")));
  });
  isOpening = false;
  for (const [step, opening] of ends.entries()) {
    const what = `after a sudden end at step ${step + 1} of ${ends.length} of making a store`;
    const end = await assertResolves(opening, `opening ${what}`);
    assertState(await stateOf(end.backend, what), [new Map()], `what is there ${what}`);
    const write: Write = { verb: "apply", name: "a", value: "new" };
    await assertTakes(end, write, new Map(), what, reopens(context));
    await end.discard();
  }
  await store.discard();
}

async function recoveriesEndAnywhere(context: CheckContext): Promise<void> {
  for (const write of writesOf(context)) {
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
    for (const { end } of opened) await end.discard();
    for (const [moment, opening] of ends.entries()) {
      const what = `after a sudden end of: ${nameOf(write)}, and another at step ${moment + 1} of ${ends.length} of opening again`;
      const end = await assertResolves(opening, `opening ${what}`);
      const allowed = [start, afterWrite(start, write)];
      assertState(await stateOf(end.backend, what), allowed, `what is there ${what}`);
      if (write.verb === "apply" && reopens(context))
        await assertTakes(end, write, start, what, true);
      await end.discard();
    }
    await store.discard();
  }
}

async function openStarted(context: CheckContext): Promise<EndingStore> {
  const ending = await openEnding(context, "crash");
  for (const [name, value] of start)
    await perform(ending.store.backend, { verb: "apply", name, value });
  return ending;
}

const reopens = ({ subject, lives }: CheckContext): boolean =>
  subject?.reopen !== undefined && !isQuickLook(lives);
