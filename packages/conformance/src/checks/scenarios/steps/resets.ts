/** Steps that check when a watch must reset, and when it must not. */

import type { Cursor } from "@engenho/sdk";
import { assert, assertEqual, isOutage, rejection, show } from "../../assertions.ts";
import { afterTimeJump } from "../../../stores/timing/time-jump.ts";
import { recordWatch } from "../../watch-recorder.ts";
import { closeHandles, replaceWithNewStore } from "../lifecycle.ts";
import { needs } from "../needs.ts";
import { plural } from "../plural.ts";
import { assertCrashImage } from "../states.ts";
import { runStep, sizedStep, type Step, step } from "../step.ts";
import { catchUp, verifyState } from "../verify.ts";
import { externalWrite, hasExternalWriter } from "./other-clients.ts";
import { applyMany, buildSnapshot, restoreLastSnapshot } from "./snapshots.ts";
import { resumeFromEachEvent, resumeSavedCursors, unknownCursor } from "./watches.ts";

/** Just over an hour, so that a lease, cache or idle timer of up to an hour expires. */
const idleJumpMs = 3_700_000;

/** The default `bufferLimit`. */
const defaultLimit = 1_024;

/**
 * Queues `bufferLimit + excess` events for two stalled readers, one of which has not read its
 * initial state.
 */
export function fillWatchBuffer({
  excess,
  bufferLimit = 1,
}: {
  readonly excess: number;
  readonly bufferLimit?: number;
}): Step {
  return sizedStep(bufferLimit, async (scenario, random, size) => {
    if (!scenario.canWatch) return scenario.skipStep(needs.watch);
    const { watches } = scenario;
    const [{ kind }] = scenario.population.places;
    const place = { kind, namespace: `waiting-${size}` };
    const request = { ...place, format: scenario.format(random, kind) };
    const refs = (length: number) =>
      Array.from({ length }, (_, i) => ({ ...place, name: `r-${i}` }));
    const write = (length: number): Promise<void> =>
      scenario.writeAll(scenario.plan(random, refs(length)));
    const limit = size === defaultLimit ? undefined : size;
    const limitText =
      limit === undefined ? `the default bufferLimit of ${size}` : `bufferLimit ${size}`;
    scenario.record(
      `watch 6 resources with ${limitText}; make ${plural(size + excess, "write")} while the readers are stalled`,
    );
    await write(6);
    const unread = await watches.open(request, undefined, limit, "start");
    const slow = await watches.open(request, undefined, limit, "bookmark");
    // This third reader is not stalled, so it shows when the events have arrived.
    await watches.open(request);
    await watches.settle();
    await write(size + excess);
    await watches.settle();
    watches.release();
    // If a watch has silently dropped events, the following events reveal the gap.
    if (excess > 0) await write(size + excess);
    for (const reader of [slow, unread]) {
      await reader.settle();
      const what = `${reader.name}, after ${size + excess} events waited with ${limitText}`;
      if (excess === 0) {
        const changes = 6 + size;
        assert(
          reader.resets === 0 || reader.received === changes,
          `${what}: expected every event, because the buffer had room, but it was reset`,
        );
        assertEqual(reader.received, changes, `${what}: number of changes delivered`);
      } else if (reader === slow) {
        assert(reader.resets > 0, `${what}: expected a reset, but none arrived`);
      }
    }
    // A bookmark between queued events must not have a cursor ahead of them.
    watches.forbidsResets = false;
    for (const since of slow.savedCursors.slice(-1)) await watches.resume(request, since);
  });
}

/** Makes one write for every two events that a reader takes from its initial state. */
export function readFasterThanWriter(): Step {
  return step(async (scenario, random) => {
    if (!scenario.canWatch) return scenario.skipStep(needs.watch);
    const bufferLimit = 3;
    const [{ kind }] = scenario.population.places;
    const place = { kind, namespace: "busy" };
    const format = scenario.format(random, kind);
    const refs = Array.from({ length: 14 }, (_, i) => ({ ...place, name: `r-${i}` }));
    scenario.record(
      `watch ${refs.length} resources with bufferLimit ${bufferLimit}; write once after every second event of the initial state`,
    );
    await scenario.writeAll(scenario.plan(random, refs));
    // This reader shows when a change has arrived. Otherwise several could arrive at once.
    const witness = await scenario.watches.open({ ...place, format });
    await witness.settle();
    const what = "a reader twice as fast as the writer";
    const reader = await scenario.awaitLongCall(
      `the watch of ${what}`,
      recordWatch(scenario.backend, kind, place.namespace, format, { bufferLimit }),
    );
    try {
      for (let read = 1; read <= refs.length; read++) {
        const { type } = await reader.next(what);
        assertEqual(type, "added", `${what}: event ${read} of the initial state`);
        if (read % 2 === 1) continue;
        await scenario.writeAll(scenario.plan(random, refs.slice(0, 1), 0));
        await witness.settle();
      }
      const { type } = await reader.next(what);
      assertEqual(type, "bookmark", `${what}: the event after the initial state`);
    } finally {
      await scenario.awaitCall(`close of the watch of ${what}`, reader.close());
    }
  });
}

/**
 * Resumes from the given cursors, or else from the saved ones. Each watch must start with a reset.
 */
export function resumeExpectingReset({
  cursors = [],
}: { readonly cursors?: readonly string[] } = {}): Step {
  return step(async (scenario) => {
    const { savedCursors, readers } = scenario.watches;
    const [{ kind, namespace: own }] = scenario.population.places;
    scenario.record("watch from cursors that the store cannot resume");
    await scenario.watches.settle();
    const kept = [...savedCursors, ...(readers[0]?.savedCursors ?? [])].map(({ cursor }) => cursor);
    for (const cursor of cursors.length > 0 ? cursors : kept)
      for (const namespace of [undefined, own]) {
        const since = { ...unknownCursor, cursor: cursor as Cursor, text: show(cursor) };
        const request = { kind, namespace, format: scenario.bodies.fullestFormat(kind) };
        const reader = await scenario.watches.open(request, since);
        const reason = scenario.capabilities.resume
          ? "the store cannot resume that cursor"
          : "the backend declares resume: false";
        assertEqual(
          await reader.firstEventType(),
          "reset",
          `${reader.name}: first event (${reason})`,
        );
        await scenario.watches.finish(reader);
      }
  });
}

/**
 * Restores while two watches are open: one that is up to date and one that has read nothing. Each
 * must get one reset.
 */
export function restoreExpectingOneReset(): Step {
  return step(async (scenario, random) => {
    const { watches, model } = scenario;
    const [{ kind }] = scenario.population.places;
    const request = { kind, namespace: undefined, format: scenario.format(random, kind) };
    scenario.record("restore while one watch is being read and another is stalled; then write");
    const current = await watches.open(request);
    const readers = [current, await watches.open(request, undefined, undefined, "start")];
    await runStep(applyMany({ count: 2 }), scenario, random);
    await watches.settle();
    const before = current.received;
    await scenario.restore(buildSnapshot(scenario, random, 3));
    watches.release();
    for (const reader of readers) await reader.settle(1);
    if (scenario.capabilities.restore === "atomic")
      assertEqual(
        current.received - before,
        model.listed(kind).length,
        `${current.name}: number of changes delivered after the restore`,
      );
    await runStep(applyMany(), scenario, random);
    for (const reader of readers)
      assertEqual(
        (await watches.finish(reader)).resets,
        1,
        `${reader.name}: number of resets for one restore`,
      );
  });
}

/** Stays idle for `seconds`, then advances the clocks by an hour and writes again. */
export function stayIdle({ seconds = 1 }: { readonly seconds?: number } = {}): Step {
  return sizedStep(seconds, async (scenario, random, size) => {
    await scenario.watches.settle();
    // A periodic bookmark must not overtake the events that are queued for this reader.
    scenario.watches.readers[0]?.hold(true);
    await runStep(applyMany({ count: 4 }), scenario, random);
    scenario.record("stay idle for a simulated hour (timers fire early); then write again");
    const afterwards = async (): Promise<void> => {
      const goOn = async (): Promise<void> => {
        // An idle handle must keep following its system.
        const theirs = scenario.change(random, {
          ...scenario.population.places[0],
          name: "theirs",
        });
        if (hasExternalWriter(scenario))
          await externalWrite(scenario, theirs).then(() => scenario.watches.settle());
        await catchUp(scenario);
        // Write before checking any counts, because a watch that has rejected no longer counts as a
        // subscriber.
        await scenario.writeAll(scenario.plan(random, scenario.population.refs), 1);
        scenario.watches.release();
        await scenario.watches.settle();
        await verifyState(scenario, random);
        await runStep(resumeSavedCursors({ count: 2 }), scenario, random);
        await runStep(resumeFromEachEvent(), scenario, random);
        // A compaction started by a timer must not have lost anything.
        await assertCrashImage(scenario, "after the idle period");
      };
      const failure = await rejection(goOn());
      // A suspended process may lose its lease or connection. That is allowed if the backend
      // reports it.
      if (failure !== undefined && !isOutage(failure.value)) throw failure.value;
      for (const reader of scenario.watches.readers)
        await rejection(scenario.watches.end(reader, ["close"]));
      await closeHandles(scenario);
    };
    await afterTimeJump(
      1_000 * size + 200,
      idleJumpMs,
      afterwards,
      scenario.capabilities.sharing !== "shared",
    );
    // The old store's clock would now go backwards, so continue with a new store.
    await replaceWithNewStore(scenario);
  });
}

/**
 * Checks that a reader has its full buffer again after a reset caused by an overflow or a restore.
 */
export function refillBufferAfterReset(): Step {
  return step(async (scenario, random) => {
    const [{ kind }] = scenario.population.places;
    const request = { kind, namespace: undefined, format: scenario.format(random, kind) };
    const reader = await scenario.watches.open(request, undefined, 8);
    scenario.record(
      `open ${reader.name} with bufferLimit 8; stall it during each of the following steps`,
    );
    const unread = async (count: number, then?: Step): Promise<number> => {
      await reader.settle();
      const before = reader.resets;
      reader.hold(true);
      await runStep(applyMany({ count }), scenario, random);
      if (then !== undefined) await runStep(then, scenario, random);
      reader.hold(false);
      await reader.settle();
      return reader.resets - before;
    };
    for (const [count, then] of [[12], [7, restoreLastSnapshot()]] as const) {
      await unread(count, then);
      await unread(1);
      assertEqual(
        await unread(7),
        0,
        `${reader.name}: number of resets for 7 waiting events after an earlier reset`,
      );
    }
  });
}
