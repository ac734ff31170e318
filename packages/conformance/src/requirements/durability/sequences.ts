/** DUR: an end at every moment of short sequences of writes, and what sudden ends leave of revisions and cursors. */

import type { Capabilities } from "@engenho/sdk";
import type { CheckContext } from "../../runner/check-context.ts";
import { isQuickLook } from "../../runner/check-settings.ts";
import { fixturesOf } from "../../fixtures/fixtures.ts";
import { maxBodyBytesOf } from "../../fixtures/kind-claims.ts";
import { longestValue } from "../../fixtures/large-manifests.ts";
import {
  climb,
  fall,
  kill,
  load,
  mark,
  refuse,
  resume,
  scriptedWith,
  spoil,
} from "../../scenarios/index.ts";
import { mapConcurrently } from "../../runner/map-concurrently.ts";
import { restores } from "../../fixtures/snapshot-claims.ts";
import { durabilityMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { type End, nameOf as nameOfEnd, openEnding } from "./moments.ts";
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

export const durabilitySequenceRequirements: readonly Requirement[] = [
  durabilityMust({
    id: "DUR-008",
    title:
      "After a crash at any point in any sequence of up to three applies, deletes and restores, every acknowledged write is present. The in-flight write is either complete or absent (per resource, for a resumable restore), and can be repeated.",
    why: "Each step of a write leaves a different state in storage, and recovery often overlooks one of them.",
    fix: "Make one step the commit point. Recovery discards everything before it and repeats everything after it.",
    check: (context) => endEverySequence(context, "crash", 3),
  }),
  durabilityMust({
    id: "DUR-011",
    title:
      'With `durability: "power-loss"`, after a power loss at any point in a short sequence of applies, deletes and restores, every acknowledged write is present. The in-flight write is either complete or absent, and can be repeated.',
    why: "After a power loss, a rename can be on disk while the renamed file's contents are not.",
    fix: "Sync the file, then rename it, then sync the directory.",
    // Twice at each moment, for luck: three writes are for the full size.
    check: (context) => endEverySequence(context, "cutPower", context.full ? 3 : 2),
    appliesTo: ({ durability }) => durability === "power-loss",
  }),
  durabilityMust({
    id: "DUR-003",
    title:
      "A crash during a write leaves the complete old body or the complete new body, however large it is.",
    why: "Bodies larger than a page, chunk or row use a separate code path that is rarely tested.",
    fix: "Store the parts first, then make them visible with one final write.",
    check: endLargeWrites,
  }),
  durabilityMust({
    id: "DUR-004",
    title: "A rejected write does not appear after a crash.",
    why: "A caller that received `conflict` assumes that its body was never stored.",
    fix: "Validate a write before adding it to any log or queue that is replayed after a crash.",
    check: scriptedWith("crash", refuse, [spoil, 3], kill),
    appliesTo: (capabilities) => capabilities.preconditions.length > 0 || restores(capabilities),
  }),
  durabilityMust({
    id: "DUR-006",
    title:
      "After a crash, no earlier revision of a resource is issued again, and none is accepted once the resource has changed.",
    why: "A counter that is saved only at `close` restarts from an old value, so a client's stale revision matches a newer change.",
    fix: "Persist the counter with each write, or add a new random component to revisions each time the store opens.",
    check: scriptedWith("crash", [climb, 3], kill, [climb, 3], fall, kill, [climb, 3]),
  }),
  durabilityMust({
    id: "DUR-007",
    title:
      "A watch resumed from a cursor issued before a crash delivers the missed changes, or a `reset` and the current state. It never leaves a gap.",
    why: "A controller resumes from its saved cursor without knowing that the store crashed.",
    fix: "Put an identifier of the current run in every cursor, and answer other runs' cursors with a `reset`.",
    check: scriptedWith("crash", climb, mark, [load, 4], kill, [climb, 8], [resume, 2]),
    appliesTo: ({ verbs }) => verbs.includes("watch"),
  }),
];

/** As large as a body may be, up to more than a block, page or chunk of any usual system; smaller where each sync is a moment too. */
async function endLargeWrites(context: CheckContext): Promise<void> {
  const { backend, capabilities, subject } = context;
  const room = maxBodyBytesOf(capabilities, fixturesOf(backend).kind);
  const large = (letter: string, size: number): Write => ({
    verb: "apply",
    name: "a",
    value: letter.repeat(longestValue(backend, "a", Math.min(size, room))),
  });
  await endSequence(context, "crash", [large("a", 2 ** 20), large("b", 2 ** 20)]);
  if (isQuickLook(context.lives)) return;
  await endSequence(context, "crash", [large("a", 150_000)]);
  await endSequence(context, "crash", [large("a", 150_000)], large("b", 1_000));
  for (const last of possibleWrites(capabilities, new Map([["a", ""]]), "short"))
    await endSequence(context, "crash", [large("a", 70_000), last]);
  if (capabilities.durability === "power-loss" && subject?.cutPower !== undefined)
    await endSequence(context, "cutPower", [large("a", 150_000)]);
}

/** How many sequences are tried at once: a system on a disk does little but wait. */
const lanes = 4;

/**
 * After so many milliseconds, four times as many where full sizes are wanted and fewer for a quick look, no more sequences but those of one write are
 * begun: a slow system is judged by fewer, rather than by none.
 */
const patienceMs = 7_500;

async function endEverySequence(context: CheckContext, by: End, longest: number): Promise<void> {
  const end =
    performance.now() + (context.full ? 4 : isQuickLook(context.lives) ? 0.4 : 1) * patienceMs;
  const shortFirst = sequences(context.capabilities, longest).toSorted(
    (one, other) => one.length - other.length,
  );
  await mapConcurrently(shortFirst, lanes, async (writes) => {
    if (writes.length === 1 || performance.now() < end) await endSequence(context, by, writes);
  });
}

/** Ends the last write at every moment: what comes before it is a sequence itself. What is left takes it again, or `next`. */
async function endSequence(
  context: CheckContext,
  by: End,
  writes: readonly Write[],
  next?: Write,
): Promise<void> {
  const last = writes.at(-1) as Write;
  const { store, lastWrite } = await openEnding(context, by);
  let before: State = new Map();
  for (const write of writes.slice(0, -1)) {
    await perform(store.backend, write);
    before = afterWrite(before, write);
  }
  const after = afterWrite(before, last);
  const what = writes.map(nameOf).join(", then ");
  const moments = await lastWrite(() => perform(store.backend, last), what);
  for (const [number, { end, isAcknowledged }] of moments.entries()) {
    const when = `after ${nameOfEnd(by)} at moment ${number + 1} of ${moments.length} of: ${what}`;
    const allowed = isAcknowledged ? [after] : between(before, last, context.capabilities);
    assertState(await stateOf(end.backend, when), allowed, `what is there ${when}`);
    // What stands in the way of a write is there after short sequences too.
    const reopens = writes.length === 1 && context.subject?.reopen !== undefined;
    if (writes.length < 3) await assertTakes(end, next ?? last, before, when, reopens);
    await end.discard();
  }
  await store.discard();
}

/** What may be there while a write is under way. */
function between(before: State, write: Write, { restore }: Capabilities): readonly State[] {
  const after = afterWrite(before, write);
  if (write.verb !== "restore" || restore === "atomic") return [before, after];
  const names = [...new Set([...before.keys(), ...after.keys()])];
  return names.reduce<readonly State[]>(
    (states, name) =>
      states.flatMap((state) =>
        [before, after].map((source) => {
          const value = source.get(name);
          return value === undefined ? state : new Map([...state, [name, value]]);
        }),
      ),
    [new Map()],
  );
}

/** Every sequence of one write to so many, none of them a delete of what is not there. */
function sequences(capabilities: Capabilities, longest: number): readonly (readonly Write[])[] {
  const all: (readonly Write[])[] = [];
  const extend = (writes: readonly Write[], state: State): void => {
    if (writes.length > 0) all.push(writes);
    if (writes.length === longest) return;
    for (const write of possibleWrites(capabilities, state, `v${writes.length + 1}`))
      extend([...writes, write], afterWrite(state, write));
  };
  extend([], new Map());
  return all;
}

function possibleWrites(capabilities: Capabilities, state: State, value: string): readonly Write[] {
  return [
    { verb: "apply", name: "a", value },
    { verb: "apply", name: "b", value },
    ...(state.has("a") ? [{ verb: "delete", name: "a" } as const] : []),
    ...(restores(capabilities)
      ? [{ verb: "restore", state: new Map(["a", "c"].map((name) => [name, value])) } as const]
      : []),
  ];
}
