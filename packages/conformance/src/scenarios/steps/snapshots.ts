/** Steps of whole stores: filled, emptied, taken and restored, and read meanwhile. */

import { BackendError, encodeSnapshot, referenceKey, type ResourceRef } from "@engenho/sdk";
import { fail, rejection } from "../../checkers/assertions.ts";
import { CborSpelling } from "../../fixtures/cbor-spellings.ts";
import { settleWithin } from "../../runner/deadline.ts";
import { nextTurn } from "../../runner/next-turn.ts";
import { doesBoth, restores, snapshots } from "../../fixtures/snapshot-claims.ts";
import { tellReference } from "../references.ts";
import type { Entry } from "../drafts.ts";
import type { Life, TakenSnapshot } from "../life.ts";
import { snapshotOf } from "../model.ts";
import { awaitedLater, type Pace, pause } from "../pause.ts";
import type { Random } from "../random.ts";
import { assertAmong, assertLeft } from "../states.ts";
import { readMany } from "./reads.ts";
import type { Act } from "./act.ts";
import { assertOneAnswer, learnOutcome } from "./outcome.ts";

/** All in one namespace, and more at once than a pool or a batch holds. */
export const load: Act = async (life, random, size) => {
  const [place] = life.population.places;
  const refs = Array.from({ length: size }, (_, i) => ({ ...place, name: `r-${i}` }));
  life.say(`apply ${size} resources in one namespace, ${Math.min(size, atOnce)} at once`);
  await life.writeAll(life.plan(random, refs, 0), atOnce);
  await life.list(place.kind, place.namespace, life.drafts.fullest(place.kind));
};

const atOnce = 270;

export const unload: Act = async (life, random, size) => {
  const refs = random.some(life.model.refs(), size);
  life.say(`delete ${refs.length} of ${life.model.present.size} resources, several at once`);
  await life.writeAll(life.plan(random, refs, 1));
};

export const snapshot: Act = async (life) => {
  if (!snapshots(life.claims)) return;
  life.say("take a snapshot, and keep it");
  const text = `snapshot ${life.snapshots.length + 1}`;
  life.snapshots.push({ bytes: await life.snapshot(), entries: life.model.entries(), text });
};

/** Looks at each of the first turns of a call, then ever more seldom, until it has answered. */
async function during(
  call: Promise<unknown>,
  look: (moment: number) => Promise<unknown>,
  turns = 5,
): Promise<void> {
  let isOver = false;
  const over = rejection(call).finally(() => (isOver = true));
  const looks = [];
  for (let moment = 0; !isOver && moment < turns + 11; moment++) {
    looks.push(awaitedLater(look(moment)));
    await (moment < turns ? nextTurn() : settleWithin(over, 3 ** (moment - turns)));
    // No more at once than a server has connections for.
    await looks.at(-25);
  }
  await Promise.all([call, ...looks]);
}

/** It is read and watched meanwhile; where it is atomic, reads show one state or the other. */
export const restore: Act = async (life, random, size) => {
  if (!restores(life.claims)) return;
  const { claims, model } = life;
  const made = madeSnapshot(life, random, size);
  life.say(`restore ${made.text} over ${model.present.size}, and read meanwhile`);
  const isAlone =
    claims.reads === "linearizable" || (life.others.length === 0 && !claims.externalWrites);
  const states = [model.entries(), made.entries];
  const { kind } = life.population.places[0];
  const look = async (moment: number): Promise<void> => {
    if (claims.restore !== "atomic" || !isAlone) return;
    if (moment === 1 && life.canWatch)
      await life.watches.open({ kind, namespace: undefined, format: life.drafts.fullest(kind) });
    const read = async (verb: "list" | "snapshot"): Promise<void> => {
      const reading = await readMany(life, verb, kind, "during a restore (SNAP-018)");
      assertAmong(life, { ...reading, isInstant: true }, states);
    };
    await Promise.all([read("list"), snapshots(claims) && moment < 4 && read("snapshot")]);
  };
  const calls = Promise.all([look(0), during(life.restore(made), look)]);
  // Its own handle may hide what another one sees.
  if (isAlone) life.backend = life.handles.find((each) => each !== life.backend) ?? life.backend;
  await calls;
  await life.compare(random);
};

/** Back to the last snapshot that was taken, or to nothing. */
export const rollBack: Act = async (life, random) => {
  if (!restores(life.claims)) return;
  const kept = life.snapshots.at(-1) ?? {
    bytes: snapshotOf([]),
    entries: new Map(),
    text: "an empty snapshot",
  };
  life.say(`restore ${kept.text}`);
  await life.restore(kept);
  await life.compare(random);
};

/** An atomic restore is one transaction, however large it is. */
export const endRestoring: Act = async (life, random, size) => {
  if (!restores(life.claims) || life.claims.restore !== "atomic" || !life.canEnd) return;
  const made = madeSnapshot(life, random, size);
  life.say(`restore ${made.text} over ${life.model.present.size}`);
  const states = [life.model.entries(), made.entries];
  const looks: Promise<void>[] = [];
  const look = (): Promise<void> =>
    awaitedLater(assertLeft(life, "in a restore (SNAP-013)", states, true));
  let steps = 0;
  const hasSteps = life.context.hasSteps && life.isOriginal;
  if (hasSteps)
    life.steps.listener = () =>
      void ((++steps < 8 || [16, 140, 600, 1_050].includes(steps)) && looks.push(look()));
  // Stores in one process share its turns, so that many may pass before a large restore writes.
  await during(life.restore(made), async () => hasSteps || look(), size > 100 ? 200 : 5);
  life.steps.listener = undefined;
  await Promise.all(looks);
};

/** Two restores at once, or one that is aborted: one state is left, as the answers say. */
export const disturb =
  (by: "abort" | "restore"): Act =>
  async (life, random, size) => {
    const { backend, claims, model } = life;
    // Elsewhere reads may show later what it has done.
    if (
      !restores(claims) ||
      claims.reads !== "linearizable" ||
      (by === "restore" && claims.restore !== "atomic")
    )
      return;
    const [one, two] = [madeSnapshot(life, random, size), madeSnapshot(life, random, 2)];
    const what = `restore ${one.text}, and ${by === "abort" ? "abort it" : `restore ${two.text}`} on its way`;
    life.say(what);
    for (const ref of model.refs()) await life.get(ref, life.drafts.fullest(ref.kind));
    const controller = new AbortController();
    const answer = rejection(backend.restore(one.bytes, { signal: controller.signal }));
    for (let i = random.below(4); i >= 0; i--) await pause(random);
    if (by === "abort") controller.abort();
    else await life.longAnswer(what, rejection(backend.restore(two.bytes)), size);
    const refusal = await life.longAnswer(what, answer, size);
    if (by === "restore") {
      const { kind } = life.population.places[0];
      const states = [one.entries, two.entries];
      const index = assertAmong(
        life,
        await readMany(life, "list", kind, "after two restores at once"),
        states,
      );
      for (const state of index === 0 ? states.toReversed() : states) model.restore(state);
    } else if (refusal === undefined) model.restore(one.entries);
    else if (!BackendError.is(refusal.value, "aborted"))
      fail(`${what}: it was ${String(refusal.value)}`);
    else if (refusal.value.outcome === "unknown") {
      for (const entry of [...one.entries.values()].slice(0, 16))
        await assertOneAnswer(life, { ref: entry.ref, entry }, 1);
      await learnRestored(life, random, model.entries(), one.entries);
    }
    await life.compare(random);
  };

/** A snapshot of many resources, one of which is in it twice: it changes nothing. */
export const spoil: Act = async (life, random, size) => {
  if (!restores(life.claims)) return;
  const { entries, text } = madeSnapshot(life, random, size);
  const all = [...entries.values()];
  const what = `restore ${text}, the first of them once more at the end`;
  life.say(what);
  // A check of each batch misses that.
  const refusal = rejection(life.backend.restore(inOrder([...all, ...all.slice(0, 1)])));
  const { value } = (await life.longAnswer(what, refusal)) ?? {};
  if (!BackendError.is(value, "corrupt") || value.outcome !== "none")
    fail(`${what} (SNAP-009): expected corrupt, outcome none; it was ${String(value)}`);
  await life.compare(random);
};

/** The next write that is acknowledged decides whether an aborted restore has happened. */
async function learnRestored(
  life: Life,
  random: Random,
  ...states: readonly ReadonlyMap<string, Entry>[]
): Promise<void> {
  const { backend, claims, model } = life;
  const entry = life.drafts.fresh(random, {
    ...life.ref(random),
    name: `after-${model.log.length}`,
  });
  const what = `apply ${tellReference(entry.ref)} after an aborted restore`;
  const { revision } = await life.answer(what, backend.apply(entry.as, entry.body));
  const key = referenceKey(entry.ref);
  const keys = new Set(states.flatMap((state) => [...state.keys()]));
  const possible = [...keys].map((each) => [each, states.map((state) => state.get(each))] as const);
  await learnOutcome(life, new Map(possible), "an aborted restore", claims.restore === "atomic");
  model.renew();
  model.write(key, entry, { revision });
}

/** Moves everything to a new store, and goes on there. */
export const move: Act = async (life, random) => {
  if (!doesBoth(life.claims) || life.others.length > 0) return;
  life.say("restore the snapshot into another new store, and go on there");
  const bytes = await life.snapshot();
  const entries = life.model.entries();
  await life.beginAnew();
  await life.restore({ bytes, entries, text: "it into a new store" });
  await life.compare(random);
};

/** A snapshot of so many new resources. Of the first that are there, some stay, some change their body or format, some go. */
export function madeSnapshot(life: Life, random: Random, size: number): TakenSnapshot {
  const { drafts } = life;
  const old = [...life.model.entries().values()].slice(0, 12);
  const all = [
    ...old.flatMap(
      (entry, i) =>
        [[], [drafts.relabelled(entry)], [drafts.fresh(random, entry.ref, entry.as)]][i % 3] ?? [],
    ),
    ...manyRefs(life, size).map((ref, i) =>
      i % 10 === 1 ? drafts.draft(random, ref, "small") : drafts.fresh(random, ref),
    ),
  ];
  const entries = new Map(all.map((entry) => [referenceKey(entry.ref), entry]));
  // A large one has just that many, so that it can fill its last batch.
  if (size > 100) for (const key of [...entries.keys()].slice(size)) entries.delete(key);
  const text = `a snapshot of ${entries.size} resources`;
  return { bytes: snapshotOf(entries.values()), entries, text };
}

/**
 * So many references, nearly all of one kind. Each name is in every namespace, and names sort differently by bytes, by UTF-16 and
 * by a collation, so that a page that goes on behind the last name loses some.
 */
export function manyRefs({ population }: Life, size: number): readonly ResourceRef[] {
  const { places, isOdd } = population;
  const main = places.filter(({ kind }) => kind === places[0].kind);
  const starts = isOdd ? ["r-", "R+&/", "r-", "\uff5e", "\u{1f600}"] : ["r-"];
  return Array.from({ length: size }, (_, i) => {
    const number = Math.floor(i / main.length);
    if (i % 50 === 4) return { ...(places.at(-1) ?? places[0]), name: `other-${i}` };
    return {
      ...(main[i % main.length] ?? places[0]),
      name: `${starts[number % starts.length]}${number}`,
    };
  });
}

export const shuffle: Act = async (life, random, size) => {
  if (!restores(life.claims)) return;
  const made = madeSnapshot(life, random, size);
  life.say(`restore ${made.text}, whose entries are in another order`);
  await life.restore({
    ...made,
    bytes: inOrder(random.some([...made.entries.values()], Infinity)),
  });
  await life.compare(random);
};

function inOrder(entries: readonly Entry[]): Uint8Array {
  return new CborSpelling().array(entries.map((entry) => encodeSnapshot([entry]).subarray(1)));
}

/** Writes around a restore, of what it removes and what it brings: each answer tells on which side its write fell. */
export const straddle =
  (pace: Pace): Act =>
  async (life, random) => {
    if (!restores(life.claims)) return;
    const { model, drafts } = life;
    const refs = Array.from({ length: 16 }, (_, i) => ({
      ...life.population.places[0],
      name: `s-${model.log.length}-${i}`,
    }));
    const [old, brought] = [0, 1].map((odd) => refs.filter((_, i) => i % 2 === odd)) as [
      ResourceRef[],
      ResourceRef[],
    ];
    life.say(
      `restore 8 resources over 8 others, and write each of the 16 meanwhile, a few ${pace} apart`,
    );
    await life.writeAll(life.plan(random, old));
    const entries = new Map(brought.map((ref) => [referenceKey(ref), drafts.fresh(random, ref)]));
    const attempt = async (ref: ResourceRef) => {
      const there = model.present.get(referenceKey(ref))?.entry;
      const write = {
        ref,
        entry: random.pick([
          undefined,
          there,
          drafts.fresh(random, ref),
          drafts.fresh(random, ref),
        ]),
      };
      const call = life.issue(write);
      const found = await life.answer(
        "a write beside a restore",
        call.then(
          (result) => !result || result.operation !== "created",
          () => false,
        ),
      );
      return { write, call, isAfter: found === (there === undefined) };
    };
    const attempts = refs.slice(0, 4).map((ref) => awaitedLater(attempt(ref)));
    await pause(random, pace);
    const restoring = awaitedLater(life.backend.restore(snapshotOf(entries.values())));
    for (const ref of refs.slice(4, 10)) {
      await pause(random, pace);
      attempts.push(awaitedLater(attempt(ref)));
    }
    const inTurn = [];
    for (const ref of refs.slice(10)) inTurn.push(await attempt(ref));
    if (inTurn.some(({ isAfter }, i, all) => !isAfter && all[i - 1]?.isAfter))
      fail(
        "a write came before a restore, and one that had ended earlier came after it (SNAP-015)",
      );
    await life.longAnswer("restore beside writes", restoring);
    const all = [...(await Promise.all(attempts)), ...inTurn];
    for (const { write, call, isAfter } of all) if (!isAfter) await life.expect(write, call);
    model.restore(entries);
    for (const { write, call, isAfter } of all) if (isAfter) await life.expect(write, call);
    await life.compare(random);
    await assertLeft(life, "after writes beside a restore");
  };
