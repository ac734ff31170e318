/** Steps of watches: opened and resumed, read slowly, left alone, ended in every way. */

import { type Cursor, referenceKey } from "@engenho/sdk";
import { nextTurn } from "../../runner/next-turn.ts";
import { recordWatch } from "../../checkers/watch-recorder.ts";
import type { Mark } from "../reader.ts";
import { tellReference } from "../references.ts";
import { assertLeft } from "../states.ts";
import { anyRequest } from "../watches.ts";
import type { Act } from "./act.ts";

const mostWatches = 6;

const endings = [
  ["close", "abort"],
  ["abort", "close"],
  ["close", "close"],
  ["close"],
  ["abort"],
] as const;

export const nowhere: Mark = {
  cursor: "no-such-cursor" as Cursor,
  at: Infinity,
  known: () => new Map(),
  request: undefined,
  text: "that no call has returned",
};

export const watch: Act = async (life, random) => {
  if (!life.canWatch) return;
  if (life.watches.readers.length >= mostWatches) return await unwatch(life, random, 1);
  const since = random.chance(0.6) ? life.watches.anyMark(random) : undefined;
  const isUnknown = since === undefined && random.chance(0.1);
  const request = anyRequest(life, random, since);
  const limit = random.pick([undefined, undefined, 200, 10]);
  const reader = await life.watches.open(request, isUnknown ? nowhere : since, limit);
  life.say(`${reader.name}${limit === undefined ? "" : ` with bufferLimit ${limit}`}`);
  if (random.chance(0.7)) await reader.settle();
};

/** Watches each kind, in up to so many formats, and one namespace. */
export const follow: Act = async (life, random, size) => {
  if (!life.canWatch) return;
  const {
    kinds,
    places: [place],
  } = life.population;
  life.say("watch each kind, and one namespace");
  for (const { kind, namespace } of [
    ...kinds.map((each) => ({ kind: each, namespace: undefined })),
    place,
  ])
    for (const format of random.some(life.drafts.formats(kind), size))
      await (await life.watches.open({ kind, namespace, format })).settle();
};

/** From here on a reset is a failure: for lives with few writes and no restore. */
export const calm: Act = async (life) => {
  life.watches.isCalm = true;
};

/** Lists, for a later `resume`. */
export const mark: Act = async (life, random) => {
  const [{ kind, namespace }] = life.population.places;
  life.say("list, and keep the cursor");
  for (const place of [undefined, namespace])
    await life.list(kind, place, life.format(random, kind));
};

/** Watches since the oldest cursors that the life has kept. */
export const resume: Act = async (life, random, size) => {
  if (!life.canWatch) return;
  life.say("watch since earlier cursors, and write one resource more");
  const readers = [];
  for (const since of life.watches.marks.slice(0, size))
    readers.push(await life.watches.open(anyRequest(life, random, since), since));
  // Live events follow what was missed.
  await life.write(life.change(random, { ...life.population.places[0], name: "live" }));
  for (const reader of readers) await life.watches.finish(reader);
};

/** A reader may lose its watch after any event: one of a replay, of a batch of writes, of a watch that was resumed itself. */
export const retrace: Act = async (life, random) => {
  const [reader] = life.watches.readers;
  if (reader === undefined) return;
  life.say(`watch since the cursor of each event of ${reader.name}`);
  await reader.settle();
  const marks = [...reader.marks];
  for (const [i, since] of marks.entries()) {
    const resumed = await life.watches.resume(
      reader.request,
      since,
      life.isBroad ? random.pick([undefined, 2]) : undefined,
    );
    if (i < reader.marks.length && i % 4 === 0) marks.push(...random.some(resumed.marks, 2));
  }
};

export const unwatch: Act = async (life, random) => {
  const { readers } = life.watches;
  if (readers.length === 0) return;
  const reader = random.pick(readers);
  const ways = random.pick(endings);
  life.say(`${ways.join(" and ")} ${reader.name}`);
  await life.watches.shut(reader, ways);
  await life.assertCounts();
};

/** Stops a reader, or has it read on. */
export const hold: Act = async (life, random) => {
  const { readers } = life.watches;
  if (readers.length === 0) return;
  const reader = random.pick(readers);
  life.say(`${reader.isHeld ? "read on from" : "stop reading from"} ${reader.name}`);
  reader.hold(!reader.isHeld);
};

export const stall: Act = async (life) => {
  life.say("stop reading from every watch");
  for (const reader of life.watches.readers) reader.hold(true);
};

/** Only what waits for a reader counts against its limit: not what it has read, and not the changes of other places. */
export const bystander: Act = async (life, random) => {
  const [place, ...others] = life.population.places;
  const reader = await life.watches.open(
    { namespace: undefined, ...place, format: life.format(random, place.kind) },
    undefined,
    4,
  );
  life.say(
    `${reader.name} with bufferLimit 4; four times: let two events wait beside writes of other places`,
  );
  const refs = [place, ...others].flatMap((each) => ["a", "b"].map((name) => ({ ...each, name })));
  for (let round = 0; round < 4; round++) {
    await reader.settle();
    reader.hold(true);
    await life.writeAll(life.plan(random, refs));
    reader.hold(false);
  }
};

/** A reader that falls behind again and again, also while it reads the initial state or the state behind a reset. */
export const lapse =
  (limit: number): Act =>
  async (life, random, size) => {
    if (!life.canWatch) return;
    const { places } = life.population;
    const { kind, namespace } = places[0];
    const refs = ["a", "b", "c", "d", "e"].map((name) => ({ ...places[0], name }));
    await life.writeAll(
      life.plan(random, [...refs, ...places.map((place) => ({ ...place, name: "z" }))], 0),
    );
    const request = {
      kind,
      namespace: limit === 1 ? undefined : namespace,
      format: life.format(random, kind),
    };
    const reader = await life.watches.open(request, undefined, limit);
    life.say(
      `${reader.name} with bufferLimit ${limit}, which falls behind ${size} times, and reads slowly in between`,
    );
    const write = (): Promise<void> => life.write(life.change(random, random.pick(refs)));
    for (let i = 0; i < size; i++) {
      reader.hold(true);
      // Just within the limit, just beyond it, and beyond it twice.
      for (
        let more = [0, limit + 2, 2 * limit + 5, limit + 3, limit + 1][i % 5] ?? 0;
        more > 0;
        more--
      )
        await write();
      for (let sips = i % 2 === 0 ? 4 + limit : 0; sips > 0; sips--) {
        await write();
        reader.sip();
        await nextTurn();
      }
      reader.hold(false);
      await reader.settle();
    }
  };

/** Readers that come back after ever more changes, up to the very one where the store remembers no more. */
export const lag: Act = async (life, random, size) => {
  if (!life.canWatch || !life.claims.resume) return;
  const { backend, watches } = life;
  const place = { kind: life.population.places[0].kind, namespace: "lagging" };
  const request = { ...place, format: life.drafts.fullest(place.kind) };
  life.say(`up to ${size} writes, and watches since the cursors of lists between them`);
  const marks: Mark[] = [];
  const isReset = async (index: number, limit?: number): Promise<boolean> => {
    const since = { ...(marks[index] as Mark), text: `of ${marks.length - index} changes ago` };
    return (await watches.resume(request, since, limit)).resets > 0;
  };
  await life.write(life.change(random, { ...place, name: "early" }, 0));
  while (marks.length < size) {
    const listing = backend.list(request.kind, request.namespace, request.format);
    marks.push(
      watches.markOf((await life.answer("list between writes", listing)).cursor, request, ""),
    );
    const name = marks.length === 1 ? "early" : `r-${marks.length % 3}`;
    await life.write(life.change(random, { ...place, name }, name === "early" ? 1 : 0.2));
    if ([300, 1_100].includes(marks.length) && (await isReset(0, 2 * size))) break;
  }
  await isReset(0);
  // The first one that is resumed without a reset lies between these.
  let [low, high] = [0, (await isReset(0, 2 * size)) ? marks.length - 1 : 0];
  while (low < high) {
    const middle = (low + high) >> 1;
    [low, high] = (await isReset(middle, 2 * size)) ? [middle + 1, high] : [low, middle];
  }
};

/** Many watches of the same, which end in every way while the others go on. */
export const crowd: Act = async (life, random, size) => {
  if (!life.canWatch) return;
  const ref = { ...life.ref(random), namespace: "crowded" };
  life.say(`${size} watches of ${tellReference(ref)}, which is written while they end one by one`);
  const request = { ...ref, format: life.format(random, ref.kind) };
  const readers = await Promise.all(Array.from({ length: size }, () => life.watches.open(request)));
  await life.watches.settle();
  for (const [i, reader] of readers.entries()) {
    const ways = endings[i];
    if (ways !== undefined) life.say(`${ways.join(" and ")} ${reader.name}`);
    await life.watches.shut(reader, ways ?? random.pick(endings));
    if (ways === undefined) continue;
    // It may be given the number of the one that is gone, or of one that is not.
    if (i === 1) readers.push(await life.watches.open(request));
    await life.write(life.change(random, ref));
    await life.watches.settle();
    await life.assertCounts();
  }
  life.say("open one more; close and abort those that have ended again, and write");
  await (await life.watches.open(request)).settle();
  for (const reader of readers) await life.watches.shut(reader, ["close", "abort"]);
  await life.write(life.change(random, ref));
};

/** The process ends when an event is read, which may be before its write has resolved. */
export const announce: Act = async (life, random) => {
  const ref = life.ref(random);
  life.say(`watch an empty store; create, replace and delete ${tellReference(ref)}`);
  const recorder = await recordWatch(
    life.backend,
    ref.kind,
    undefined,
    life.format(random, ref.kind),
  );
  await recorder.initialState("a watch");
  // Events promise nothing about a loss of power.
  life.isOriginal = false;
  for (const deletes of [0, 0, 1]) {
    const write = life.change(random, ref, deletes);
    const state = new Map(write.entry && [[referenceKey(ref), write.entry]]);
    const event = recorder.nextChange("a watch beside a writer");
    await Promise.all([
      life.write(write),
      event.then(({ type }) => assertLeft(life, `at the event "${type}"`, [state])),
    ]);
  }
  await recorder.watch.close();
};

export const unread: Act = async (life, random) => {
  if (!life.canWatch) return;
  const [{ kind }] = life.population.places;
  life.say("open a watch; before it is read, write some of the resources of its initial state");
  const reader = await life.watches.open(
    { kind, namespace: undefined, format: life.format(random, kind) },
    undefined,
    undefined,
    "start",
  );
  await life.writeAll(life.plan(random, random.some(life.model.refs(), 40)));
  reader.hold(false);
  await life.watches.finish(reader);
};
