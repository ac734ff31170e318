/** Steps about when a watch has to start over, and when it must not. */

import type { Cursor } from "@engenho/sdk";
import { assert, assertEqual, rejection, show } from "../../checkers/assertions.ts";
import { errorLine } from "../../runner/error-line.ts";
import { afterTimeJump } from "../../runner/time-jump.ts";
import { assertLeft } from "../states.ts";
import type { Act } from "./act.ts";
import { hasOutside, writeOutside } from "./others.ts";
import { load, madeSnapshot, rollBack } from "./snapshots.ts";
import { nowhere, resume, retrace } from "./watches.ts";

/** The contract's `bufferLimit`. */
const defaultLimit = 1_024;

/** `size` is the `bufferLimit`. So many events and `excess` more wait for two readers; one has not read its initial state. */
export const backlog =
  (excess: number): Act =>
  async (life, random, size) => {
    if (!life.canWatch) return;
    const { watches } = life;
    const [{ kind }] = life.population.places;
    const place = { kind, namespace: `waiting-${size}` };
    const request = { ...place, format: life.format(random, kind) };
    const refs = (length: number) =>
      Array.from({ length }, (_, i) => ({ ...place, name: `r-${i}` }));
    const write = (length: number): Promise<void> => life.writeAll(life.plan(random, refs(length)));
    const limit = size === defaultLimit ? undefined : size;
    life.say(
      `watch 6 resources with bufferLimit ${limit}; write ${size + excess} times before reading on`,
    );
    await write(6);
    const unread = await watches.open(request, undefined, limit, "start");
    const slow = await watches.open(request, undefined, limit, "bookmark");
    // It tells when the events have arrived.
    await watches.open(request);
    await watches.settle();
    await write(size + excess);
    await watches.settle();
    watches.release();
    // A watch that has dropped events in silence gives itself away by the next ones.
    if (excess > 0) await write(size + excess);
    for (const reader of [slow, unread]) {
      await reader.settle();
      const what = `${reader.name}, after ${size + excess} waiting events`;
      if (excess === 0)
        assertEqual(
          reader.received,
          6 + size,
          `${what}: changes delivered${reader.resets > 0 ? ", as a reset came" : ""}`,
        );
      else if (reader === slow) assert(reader.resets > 0, `${what}: no reset came`);
    }
    // A bookmark between waiting events must not be ahead of them.
    watches.isCalm = false;
    for (const since of slow.marks.slice(-1)) await watches.resume(request, since);
  };

/** Watches since cursors that cannot be resumed: these, or else those that the life has come by. */
export const startOver =
  (...cursors: readonly string[]): Act =>
  async (life) => {
    const { marks, readers } = life.watches;
    const [{ kind, namespace: own }] = life.population.places;
    life.say("watch since cursors that the store cannot resume");
    await life.watches.settle();
    const kept = [...marks, ...(readers[0]?.marks ?? [])].map(({ cursor }) => cursor);
    for (const cursor of cursors.length > 0 ? cursors : kept)
      for (const namespace of [undefined, own]) {
        const since = { ...nowhere, cursor: cursor as Cursor, text: show(cursor) };
        const { name, trail } = await life.watches.resume(
          { kind, namespace, format: life.drafts.fullest(kind) },
          since,
        );
        assertEqual(trail[0], "reset", `${name}: first event`);
      }
  };

/** One watch has read everything before a restore, the other nothing. */
export const resetOnce: Act = async (life, random) => {
  const { watches, model } = life;
  const [{ kind }] = life.population.places;
  const request = { kind, namespace: undefined, format: life.format(random, kind) };
  life.say("restore beside a watch that is read and one that is not; then write");
  const current = await watches.open(request);
  const readers = [current, await watches.open(request, undefined, undefined, "start")];
  await load(life, random, 2);
  await watches.settle();
  const before = current.received;
  await life.restore(madeSnapshot(life, random, 3));
  watches.release();
  for (const reader of readers) await reader.settle(1);
  if (life.claims.restore === "atomic")
    assertEqual(
      current.received - before,
      model.listed(kind).length,
      `${current.name}: changes since the restore`,
    );
  await load(life, random, 1);
  for (const reader of readers)
    assertEqual((await watches.finish(reader)).resets, 1, `${reader.name}: resets for one restore`);
};

/** Nothing happens for so many seconds, and then the clocks say that it was an hour. */
export const silence: Act = async (life, random, seconds) => {
  await life.watches.settle();
  // A periodic bookmark must not overtake the events that wait for this reader.
  life.watches.readers[0]?.hold(true);
  await load(life, random, 4);
  life.say("nothing happens for an hour (timers fire early); then write again");
  const afterwards = async (): Promise<void> => {
    const goOn = async (): Promise<void> => {
      // A handle that is not called must go on following its system.
      const theirs = life.change(random, { ...life.population.places[0], name: "theirs" });
      if (hasOutside(life)) await writeOutside(life, theirs).then(() => life.watches.settle());
      await life.catchUp();
      // Before anything is counted: a watch that has rejected is no subscriber any more.
      await life.writeAll(life.plan(random, life.population.refs), 1);
      life.watches.release();
      await life.watches.settle();
      await life.compare(random);
      await resume(life, random, 2);
      await retrace(life, random, 1);
      // What a timer has compacted is still there.
      await assertLeft(life, "after that");
    };
    const failure = await rejection(goOn());
    // A process that was suspended may have lost its lease or its connection, if it says so.
    if (failure !== undefined && !/\[(?:unavailable|timeout)\]/.test(errorLine(failure.value)))
      throw failure.value;
    for (const reader of life.watches.readers)
      await rejection(life.watches.shut(reader, ["close"]));
    await life.close();
  };
  await afterTimeJump(
    1_000 * seconds + 200,
    3_700_000,
    afterwards,
    life.claims.sharing !== "shared",
  );
  // Its clock would go backwards.
  await life.beginAnew();
};

/** After a reset, by a restore or by an overflow, a reader has its whole buffer again. */
export const refill: Act = async (life, random) => {
  const [{ kind }] = life.population.places;
  const request = { kind, namespace: undefined, format: life.format(random, kind) };
  const reader = await life.watches.open(request, undefined, 8);
  life.say(`${reader.name} with bufferLimit 8 is not read during each of the next steps`);
  const unread = async (count: number, then?: Act): Promise<number> => {
    await reader.settle();
    const before = reader.resets;
    reader.hold(true);
    await load(life, random, count);
    await then?.(life, random, 1);
    reader.hold(false);
    await reader.settle();
    return reader.resets - before;
  };
  for (const [count, then] of [[12], [7, rollBack]] as const) {
    await unread(count, then);
    await unread(1);
    assertEqual(await unread(7), 0, `${reader.name}: resets for 7 events after an earlier reset`);
  }
};
