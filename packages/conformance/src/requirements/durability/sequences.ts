/**
 * Durability requirements about crashes during short write sequences, and about revisions and
 * cursors after a crash.
 */

import type { Capabilities } from "@engenho/sdk";
import { fixturesOf } from "../../checks/fixtures/fixtures.ts";
import { maxBodyBytesOf } from "../../checks/fixtures/kind-capabilities.ts";
import { longestValue } from "../../checks/fixtures/large-manifests.ts";
import { restores } from "../../checks/fixtures/snapshot-capabilities.ts";
import { mapConcurrently } from "../../checks/map-concurrently.ts";
import {
  applyMany,
  crashAndRecover,
  deleteOne,
  makeInvalidCalls,
  optional,
  restoreWithDuplicate,
  resumeSavedCursors,
  rewriteOne,
  saveListCursors,
  scenarioNeeding,
} from "../../checks/scenarios/index.ts";
import { isQuick } from "../../stores/check-settings.ts";
import { type Check, type Context, withOwnStores } from "../../stores/context.ts";
import { anyOf, condition } from "../applicability.ts";
import { durabilityMust, inSection } from "../chapters.ts";
import { declares, supportsRestore, supportsWatch } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";
import {
  type CrashHook,
  type CrashingStore,
  type ImageRange,
  imagesPerPoint,
  nameOf as nameOfCrash,
  openCrashingStore,
} from "./crash-points.ts";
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

/** A store, and as many of its crash images as may be open at once under a limit. */
const handles = 8;

/**
 * The number of parts that the sequences are split into, so that several worker processes can share
 * them.
 */
const shards = 4;

export const durabilitySequenceRequirements: readonly Requirement[] = inSection("crashes", [
  durabilityMust({
    id: "DUR-008",
    title:
      "After a crash at any point in any sequence of up to three applies, deletes and restores, every acknowledged write is present. The in-flight write is either complete or absent (per resource, for a resumable restore), and can be repeated.",
    why: "Each step of a write leaves a different state in storage, and recovery often overlooks one of them.",
    fix: "Make one step the commit point. Recovery discards everything before it and repeats everything after it.",
    cost: "slow",
    check: crashEverySequence("crash", () => 3),
    handles,
  }),
  durabilityMust({
    id: "DUR-011",
    title:
      'With `durability: "power-loss"`, after a power loss at any point in a short sequence of applies, deletes and restores, every acknowledged write is present. The in-flight write is either complete or absent, and can be repeated.',
    why: "After a power loss, a rename can be on disk while the renamed file's contents are not.",
    fix: "Sync the file, then rename it, then sync the directory.",
    // Power loss takes two images per crash point, so only a full run uses three writes.
    cost: "slow",
    reliesOn: ["CORE-105"],
    check: crashEverySequence("cutPower", (full) => (full ? 3 : 2)),
    handles,
    appliesTo: declares("durability", "power-loss"),
  }),
  durabilityMust({
    id: "DUR-003",
    title:
      "A crash during a write leaves the complete old body or the complete new body, however large it is.",
    why: "Bodies larger than a page, chunk or row use a separate code path that is rarely tested.",
    fix: "Store the parts first, then make them visible with one final write. Also check that your `copy` hook (`crash` in a subject) copies the whole store at one instant.",
    cost: "slow",
    reliesOn: ["DUR-008", "DUR-011"],
    megabytes: 24,
    check: crashLargeWrites,
    handles,
  }),
  durabilityMust({
    id: "DUR-004",
    title: "A rejected write does not appear after a crash.",
    why: "A caller that received `conflict` assumes that its body was never stored.",
    fix: "Validate a write before adding it to any log or queue that is replayed after a crash.",
    check: scenarioNeeding(
      "crash",
      makeInvalidCalls({ crashAfterEach: true }),
      optional(restoreWithDuplicate({ count: 3 })),
      crashAndRecover(),
    ),
    appliesTo: anyOf(
      condition("`preconditions` is not empty", ({ preconditions }) => preconditions.length > 0),
      supportsRestore,
    ),
  }),
  durabilityMust({
    id: "DUR-006",
    title:
      "After a crash, no earlier revision of a resource is issued again, and none is accepted once the resource has changed.",
    why: "A counter that is saved only at `close` restarts from an old value, so a client's stale revision matches a newer change.",
    fix: "Persist the counter with each write, or add a new random component to revisions each time the store opens.",
    reliesOn: ["DUR-008", "DUR-011"],
    check: scenarioNeeding(
      "crash",
      rewriteOne({ times: 3 }),
      crashAndRecover(),
      rewriteOne({ times: 3 }),
      deleteOne(),
      crashAndRecover(),
      rewriteOne({ times: 3 }),
    ),
  }),
  durabilityMust({
    id: "DUR-007",
    title:
      "A watch resumed from a cursor issued before a crash delivers the missed changes, or a `reset` and the current state. It never leaves a gap.",
    why: "A controller resumes from its saved cursor without knowing that the store crashed.",
    fix: "Put an identifier of the current run in every cursor, and answer other runs' cursors with a `reset`.",
    reliesOn: ["DUR-008", "DUR-011"],
    check: scenarioNeeding(
      "crash",
      rewriteOne(),
      saveListCursors(),
      applyMany({ count: 4 }),
      crashAndRecover(),
      rewriteOne({ times: 8 }),
      resumeSavedCursors({ count: 2 }),
    ),
    appliesTo: supportsWatch,
  }),
]);

/**
 * Uses bodies larger than a typical block, page or chunk, up to `maxBodyBytes`. Power loss uses
 * smaller ones, because each sync is a crash point too.
 */
async function crashLargeWrites(context: Context): Promise<void> {
  const { backend, capabilities, subject } = context;
  const room = maxBodyBytesOf(capabilities, fixturesOf(backend).kind);
  const large = (letter: string, size: number): Write => ({
    verb: "apply",
    name: "a",
    value: letter.repeat(longestValue(backend, "a", Math.min(size, room))),
  });
  // The sequences need every handle.
  await backend.close();
  await crashSequence(context, "crash", [large("a", 2 ** 20), large("b", 2 ** 20)]);
  if (isQuick(context.size))
    return context.noteSize(`${context.size} mode tested only the largest body`);
  await crashSequence(context, "crash", [large("a", 150_000)]);
  await crashSequence(context, "crash", [large("a", 150_000)], large("b", 1_000));
  for (const last of possibleWrites(capabilities, new Map([["a", ""]]), "short"))
    await crashSequence(context, "crash", [large("a", 70_000), last]);
  if (capabilities.durability === "power-loss" && subject.cutPower !== undefined)
    await crashSequence(context, "cutPower", [large("a", 150_000)]);
}

/**
 * The number of sequences tested concurrently if handles are not limited. A disk-backed store
 * spends most of its time waiting.
 */
const lanes = 4;

/** Each write on an empty store, and on a store that has the resource which it changes. */
function isQuickSequence([first, ...rest]: readonly Write[]): boolean {
  return rest.length === 0 || (rest.length === 1 && first?.verb === "apply" && first.name === "a");
}

function crashEverySequence(by: CrashHook, maxWrites: (full: boolean) => number): Check {
  const check: Check = async (context) => {
    const shard = context.part;
    const all = sequences(context.capabilities, maxWrites(context.full));
    const chosen = isQuick(context.size) && !context.isListed ? all.filter(isQuickSequence) : all;
    const shortestFirst = chosen
      .toSorted((one, other) => one.length - other.length)
      .filter((_, i) => shard === undefined || i % shards === shard);
    await mapConcurrently(shortestFirst, Number.isFinite(context.handles) ? 1 : lanes, (writes) =>
      context.runCase(() => crashSequence(context, by, writes)),
    );
    if (chosen.length < all.length)
      context.noteSize(
        `${context.size} mode ran ${chosen.length} of ${all.length} write sequences`,
      );
  };
  return Object.assign(withOwnStores(check), { parts: shards });
}

/**
 * Crashes the last write at every crash point; each shorter prefix is tested as its own sequence.
 * Each crash image must then accept that write again, or `next`.
 */
async function crashSequence(
  context: Context,
  by: CrashHook,
  writes: readonly Write[],
  next?: Write,
): Promise<void> {
  // A second open, the crashing store and the images after the write also need handles.
  const count = context.handles - 2 - imagesPerPoint(by);
  /** Returns how many runs of the sequence it took to reach every crash point. */
  const crashAtEachPoint = async (isAtWaits: boolean): Promise<number> => {
    for (let runs = 1, skip = 0; ; runs++, skip += count) {
      const range = { skip, count, isAtWaits };
      const crashing = await openCrashingStore(context, by, range);
      try {
        if (!(await crashInRange(context, crashing, by, range, writes, next))) return runs;
      } catch (error) {
        await crashing.store.abandon();
        throw error;
      }
    }
  };
  const isLong = (await crashAtEachPoint(false)) > 1;
  // A long write can pass through a brief state between two moments. Its waits are the same at any
  // speed, but they show nothing of what a server or native code does meanwhile.
  if (isLong && !context.hasSteps && context.subject.endpoint === undefined)
    await crashAtEachPoint(true);
}

/** Runs the sequence on a new store. Returns whether its write had crash points after the range. */
async function crashInRange(
  context: Context,
  { store, lastWrite }: CrashingStore,
  by: CrashHook,
  range: ImageRange,
  writes: readonly Write[],
  next: Write | undefined,
): Promise<boolean> {
  const last = writes.at(-1) as Write;
  let before: State = new Map();
  for (const write of writes.slice(0, -1)) {
    await perform(store.backend, write);
    before = afterWrite(before, write);
  }
  const after = afterWrite(before, last);
  const what = writes.map(nameOf).join(", then ");
  const points = await lastWrite(() => perform(store.backend, last), what);
  // Under a limit there is one sequence at a time, so its images wait for the system side by side.
  // But there is only one spare handle with which to try the lock of an exclusive store.
  const probes = writes.length === 1;
  const triesLock = probes && context.capabilities.sharing === "exclusive";
  const atOnce = Number.isFinite(range.count) && !triesLock ? lanes : 1;
  await mapConcurrently(points, atOnce, async ({ end, number, isAcknowledged, isClosing }) => {
    const phase = isClosing
      ? "while the store was closing after"
      : isAcknowledged
        ? "right after"
        : "during";
    const when = `after ${nameOfCrash(by)} ${phase} the last write of "${what}" (crash point ${number} of ${points.at(-1)?.number})`;
    const allowed = isAcknowledged ? [after] : between(before, last, context.capabilities);
    assertState(await stateOf(end.backend, when), allowed, `the resources ${when}`);
    // Leftovers that block a write also occur in short sequences, so long ones skip this check.
    const reopens = probes && context.subject.reopen !== undefined;
    if (writes.length < 3)
      await assertAcceptsWrite(end, next ?? last, before, when, { probes, reopens });
    await end.discard();
  });
  await store.discard();
  const firstAfter = points.find(({ isAcknowledged }) => isAcknowledged)?.number ?? 0;
  return firstAfter - 1 > range.skip + range.count;
}

/** The states that are allowed while a write is in flight. */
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

/** Every sequence of up to `longest` writes that does not delete a missing resource. */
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
