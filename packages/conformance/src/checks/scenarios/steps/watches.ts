/** Steps that open, resume, stall and end watches. */

import { type Cursor, referenceKey } from "@engenho/sdk";
import { recordWatch } from "../../watch-recorder.ts";
import { nextTurn } from "../../../stores/timing/next-turn.ts";
import { needs } from "../needs.ts";
import { plural } from "../plural.ts";
import type { SavedCursor } from "../open-watch.ts";
import { describeReference } from "../references.ts";
import { assertCrashImage } from "../states.ts";
import { runStep, sizedStep, type Step, step } from "../step.ts";
import { verifyCounts, verifyList } from "../verify.ts";
import { anyRequest } from "../watches.ts";

/** Numbers of writes just past the likely lengths of a history: 256, and 1,000 or 1,024. */
const pastLikelyHistories: ReadonlySet<number> = new Set([300, 1_100]);

const maxWatches = 6;

const endings = [
  ["close", "abort"],
  ["abort", "close"],
  ["close", "close"],
  ["close"],
  ["abort"],
] as const;

/** A cursor that no store has issued. */
export const unknownCursor: SavedCursor = {
  cursor: "no-such-cursor" as Cursor,
  at: Infinity,
  known: () => new Map(),
  request: undefined,
  text: "that the store never issued",
};

/**
 * Opens a watch with a random scope, format, cursor and buffer limit. Ends one instead if enough
 * are open.
 */
export function openRandomWatch(): Step {
  return step(async (scenario, random) => {
    if (!scenario.canWatch) return scenario.skipStep(needs.watch);
    if (scenario.watches.readers.length >= maxWatches)
      return await runStep(endRandomWatch(), scenario, random);
    const since = random.chance(0.6) ? scenario.watches.anySavedCursor(random) : undefined;
    const isUnknown = since === undefined && random.chance(0.1);
    const request = anyRequest(scenario, random, since);
    const limit = random.pick([undefined, undefined, 200, 10]);
    const reader = await scenario.watches.open(request, isUnknown ? unknownCursor : since, limit);
    scenario.record(
      `open ${reader.name}${limit === undefined ? "" : ` with bufferLimit ${limit}`}`,
    );
    if (random.chance(0.7)) await reader.settle();
  });
}

/** Watches each kind and one namespace, each in up to `formats` formats. */
export function watchAll({ formats = 1 }: { readonly formats?: number } = {}): Step {
  const opening = sizedStep(formats, async (scenario, random, size) => {
    if (!scenario.canWatch) return scenario.skipStep(needs.watch);
    const {
      kinds,
      places: [place],
    } = scenario.population;
    scenario.record("open a watch on each kind, and on one namespace");
    for (const { kind, namespace } of [
      ...kinds.map((each) => ({ kind: each, namespace: undefined })),
      place,
    ])
      for (const format of random.some(scenario.bodies.formats(kind), size))
        await (await scenario.watches.open({ kind, namespace, format })).settle();
  });
  return { ...opening, isSetUp: true };
}

/** Makes any later reset a failure. For scenarios with few writes and no restore. */
export function forbidResets(): Step {
  return step(async (scenario) => {
    scenario.watches.forbidsResets = true;
  });
}

/** Lists, and saves the cursors for `resumeSavedCursors`. */
export function saveListCursors(): Step {
  return step(async (scenario, random) => {
    const [{ kind, namespace }] = scenario.population.places;
    scenario.record("list, and save the cursors");
    for (const place of [undefined, namespace])
      await verifyList(scenario, kind, place, scenario.format(random, kind));
  });
}

/** Resumes watches from the `count` oldest saved cursors. */
export function resumeSavedCursors({ count = 1 }: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    if (!scenario.canWatch) return scenario.skipStep(needs.watch);
    scenario.record("resume watches from saved cursors, and write one more resource");
    const readers = [];
    for (const since of scenario.watches.savedCursors.slice(0, size))
      readers.push(await scenario.watches.open(anyRequest(scenario, random, since), since));
    // Live events must follow the missed ones.
    await scenario.write(
      scenario.change(random, { ...scenario.population.places[0], name: "live" }),
    );
    for (const reader of readers) await scenario.watches.finish(reader);
  });
}

/**
 * Resumes from the cursor of each event of the first watch, and of some resumed watches. A reader
 * can disconnect after any event.
 */
export function resumeFromEachEvent(): Step {
  return step(async (scenario, random) => {
    const [reader] = scenario.watches.readers;
    if (reader === undefined) return scenario.skipStep(needs.watch);
    scenario.record(`resume from the cursor of each event of ${reader.name}`);
    await reader.settle();
    const savedCursors = [...reader.savedCursors];
    for (const [i, since] of savedCursors.entries()) {
      const resumed = await scenario.watches.resume(
        reader.request,
        since,
        scenario.isStress ? random.pick([undefined, 2]) : undefined,
      );
      if (i < reader.savedCursors.length && i % 4 === 0)
        savedCursors.push(...random.some(resumed.savedCursors, 2));
    }
  });
}

/** Ends a random watch, if one is open, by closing or aborting it. */
export function endRandomWatch(): Step {
  return step(async (scenario, random) => {
    const { readers } = scenario.watches;
    if (readers.length === 0) return;
    const reader = random.pick(readers);
    const ways = random.pick(endings);
    scenario.record(`${ways.join(" and ")} ${reader.name}`);
    await scenario.watches.end(reader, ways);
    await verifyCounts(scenario);
  });
}

/** Stalls a random reader, or lets it continue if it is stalled. */
export function toggleRandomReader(): Step {
  return step(async (scenario, random) => {
    const { readers } = scenario.watches;
    if (readers.length === 0) return;
    const reader = random.pick(readers);
    scenario.record(
      `${reader.isHeld ? "continue reading from" : "stop reading from"} ${reader.name}`,
    );
    reader.hold(!reader.isHeld);
  });
}

/** Stops reading from every watch, so that events queue up. */
export function stallReaders(): Step {
  return step(async (scenario) => {
    scenario.record("stop reading from every watch");
    for (const reader of scenario.watches.readers) reader.hold(true);
  });
}

/**
 * Checks that only waiting events count against `bufferLimit`: not delivered events, and not
 * changes in other scopes.
 */
export function writeOutsideWatchScope(): Step {
  return step(async (scenario, random) => {
    const [place, ...others] = scenario.population.places;
    const reader = await scenario.watches.open(
      { namespace: undefined, ...place, format: scenario.format(random, place.kind) },
      undefined,
      4,
    );
    scenario.record(
      `open ${reader.name} with bufferLimit 4; four times, let two events wait while other kinds and namespaces are written`,
    );
    const refs = [place, ...others].flatMap((each) =>
      ["a", "b"].map((name) => ({ ...each, name })),
    );
    for (let round = 0; round < 4; round++) {
      await reader.settle();
      reader.hold(true);
      await scenario.writeAll(scenario.plan(random, refs));
      reader.hold(false);
    }
  });
}

/**
 * Lets a reader fall behind repeatedly, also while it reads the initial state or the state after a
 * reset.
 */
export function fallBehindRepeatedly({
  bufferLimit,
  times = 1,
}: {
  readonly bufferLimit: number;
  readonly times?: number;
}): Step {
  return sizedStep(times, async (scenario, random, size) => {
    if (!scenario.canWatch) return scenario.skipStep(needs.watch);
    const { places } = scenario.population;
    const { kind, namespace } = places[0];
    const refs = ["a", "b", "c", "d", "e"].map((name) => ({ ...places[0], name }));
    await scenario.writeAll(
      scenario.plan(random, [...refs, ...places.map((place) => ({ ...place, name: "z" }))], 0),
    );
    const request = {
      kind,
      namespace: bufferLimit === 1 ? undefined : namespace,
      format: scenario.format(random, kind),
    };
    const reader = await scenario.watches.open(request, undefined, bufferLimit);
    scenario.record(
      `open ${reader.name} with bufferLimit ${bufferLimit}; let it fall behind ${plural(size, "time")}, and read slowly in between`,
    );
    const write = (): Promise<void> => scenario.write(scenario.change(random, random.pick(refs)));
    for (let i = 0; i < size; i++) {
      reader.hold(true);
      // Vary the backlog: just within the limit, just over it, and over it twice.
      for (
        let more =
          [0, bufferLimit + 2, 2 * bufferLimit + 5, bufferLimit + 3, bufferLimit + 1][i % 5] ?? 0;
        more > 0;
        more--
      )
        await write();
      for (let reads = i % 2 === 0 ? 4 + bufferLimit : 0; reads > 0; reads--) {
        await write();
        reader.readOne();
        await nextTurn();
      }
      reader.hold(false);
      await reader.settle();
    }
  });
}

/** After this many writes in sequence, a long history grows in groups, which share requests. */
const singleWrites = 140;
const groupSize = 16;

/**
 * Resumes from increasingly old cursors, and bisects for the oldest one that the store can resume
 * without a reset.
 */
export function resumeFromOldCursors({ writes = 1 }: { readonly writes?: number } = {}): Step {
  return sizedStep(writes, async (scenario, random, size) => {
    if (!scenario.canWatch || !scenario.capabilities.resume)
      return scenario.skipStep("resumable watches");
    const { backend, watches } = scenario;
    const place = { kind: scenario.population.places[0].kind, namespace: "lagging" };
    const request = { ...place, format: scenario.bodies.fullestFormat(place.kind) };
    scenario.record(
      `make up to ${plural(size, "write")}, list between them, and resume watches from those lists' cursors`,
    );
    const savedCursors: SavedCursor[] = [];
    const isReset = async (index: number, limit?: number): Promise<boolean> => {
      const saved = savedCursors[index] as SavedCursor;
      const since = { ...saved, text: `from ${scenario.model.log.length - saved.at} changes ago` };
      return (await watches.resume(request, since, limit)).resets > 0;
    };
    const write = (name: string, deletes = 0.2): Promise<void> =>
      scenario.write(scenario.change(random, { ...place, name }, deletes));
    await write("early", 0);
    let written = 0;
    while (written < size) {
      const listing = backend.list(request.kind, request.namespace, request.format);
      savedCursors.push(
        watches.describeCursor(
          (await scenario.awaitCall("list between writes", listing)).cursor,
          request,
          "",
        ),
      );
      const length = written < singleWrites ? 1 : Math.min(groupSize, size - written);
      written += length;
      if (written === 1) await write("early", 1);
      else await Promise.all(Array.from({ length }, (_, i) => write(`r-${(written % 3) + i}`)));
      if (pastLikelyHistories.has(written) && (await isReset(0, 2 * size))) break;
    }
    await isReset(0);
    // The oldest cursor that resumes without a reset is between these two.
    let [low, high] = [0, (await isReset(0, 2 * size)) ? savedCursors.length - 1 : 0];
    while (low < high) {
      const middle = (low + high) >> 1;
      [low, high] = (await isReset(middle, 2 * size)) ? [middle + 1, high] : [low, middle];
    }
    // The history may end inside a group, so single writes take that cursor over the edge.
    for (let left = low < singleWrites ? 0 : groupSize; left > 0; left--) {
      await write("r-0");
      if (await isReset(low, 2 * size)) break;
    }
  });
}

/**
 * Opens `count` identical watches, then ends them one by one in every possible way while the others
 * continue.
 */
export function openManyWatches({ count = 1 }: { readonly count?: number } = {}): Step {
  return sizedStep(count, async (scenario, random, size) => {
    if (!scenario.canWatch) return scenario.skipStep(needs.watch);
    const ref = { ...scenario.ref(random), namespace: "crowded" };
    scenario.record(
      `open ${size} watches on ${describeReference(ref)}, and write it while they are ended one by one`,
    );
    const request = { ...ref, format: scenario.format(random, ref.kind) };
    const readers = await Promise.all(
      Array.from({ length: size }, () => scenario.watches.open(request)),
    );
    await scenario.watches.settle();
    for (const [i, reader] of readers.entries()) {
      const ways = endings[i];
      if (ways !== undefined) scenario.record(`${ways.join(" and ")} ${reader.name}`);
      await scenario.watches.end(reader, ways ?? random.pick(endings));
      if (ways === undefined) continue;
      // A new watch might reuse the id of an ended watch, or of an open one.
      if (i === 1) readers.push(await scenario.watches.open(request));
      await scenario.write(scenario.change(random, ref));
      await scenario.watches.settle();
      await verifyCounts(scenario);
    }
    scenario.record("open one more watch; close and abort the ended watches again; then write");
    await (await scenario.watches.open(request)).settle();
    for (const reader of readers) await scenario.watches.end(reader, ["close", "abort"]);
    await scenario.write(scenario.change(random, ref));
  });
}

/** Takes a crash image as each event is read, which may be before its write has resolved. */
export function crashAtEachEvent(): Step {
  return step(async (scenario, random) => {
    const ref = scenario.ref(random);
    scenario.record(`watch an empty store; create, replace and delete ${describeReference(ref)}`);
    const recorder = await recordWatch(
      scenario.backend,
      ref.kind,
      undefined,
      scenario.format(random, ref.kind),
    );
    await recorder.initialState("a watch");
    // An event need not survive a power loss.
    scenario.isOriginal = false;
    for (const deletes of [0, 0, 1]) {
      const write = scenario.change(random, ref, deletes);
      const state = new Map(write.entry && [[referenceKey(ref), write.entry]]);
      const event = recorder.nextChange("a watch during a write");
      await Promise.all([
        scenario.write(write),
        event.then(({ type }) =>
          assertCrashImage(scenario, `right after a watch delivered "${type}"`, [state]),
        ),
      ]);
    }
    await recorder.close();
  });
}

/** Opens a watch, and writes resources of its initial state before reading it. */
export function writeBeforeFirstRead(): Step {
  return step(async (scenario, random) => {
    if (!scenario.canWatch) return scenario.skipStep(needs.watch);
    const [{ kind }] = scenario.population.places;
    scenario.record(
      "open a watch; before reading it, write some of the resources in its initial state",
    );
    const reader = await scenario.watches.open(
      { kind, namespace: undefined, format: scenario.format(random, kind) },
      undefined,
      undefined,
      "start",
    );
    await scenario.writeAll(scenario.plan(random, random.some(scenario.model.refs(), 40)));
    reader.hold(false);
    await scenario.watches.finish(reader);
  });
}
