/** Steps about what a store has to remember from one opening to the next. */

import { BackendError, referenceKey, type ResourceRef } from "@engenho/sdk";
import { assertEqual, fail, rejection, show } from "../../checkers/assertions.ts";
import { restores } from "../../fixtures/snapshot-claims.ts";
import { over } from "../conditions.ts";
import type { Entry } from "../drafts.ts";
import type { Life, Write } from "../life.ts";
import { awaitedLater, type Pace, pause } from "../pause.ts";
import type { Random } from "../random.ts";
import { tellReference } from "../references.ts";
import { assertLeft } from "../states.ts";
import type { Act } from "./act.ts";
import { issueAll, learnOutcome, type Possible } from "./outcome.ts";
import { madeSnapshot, manyRefs, restore, snapshot } from "./snapshots.ts";
import { follow } from "./watches.ts";

/** Opens the store anew and reads nothing: a read may load what the next call has forgotten to. */
export const restart: Act = async (life) => {
  if (!life.isDurable) return;
  life.say("close the store and open it anew");
  await life.reopen();
};

/** The same after a sudden end at rest. */
export const kill: Act = async (life) => {
  const by = life.nextEnd();
  if (by === undefined) return;
  life.say(`${by === "crash" ? "the process ends suddenly" : "power is lost"}; open what is left`);
  await life.leaveFor(await life.longAnswer("opening after a sudden end", life.instance.left(by)));
  life.model.renew();
};

/** Each verb is the first call after `prepare`, which has written a resource and returns it. */
export function eachVerbAfter(
  prepare: (...given: Parameters<Act>) => Promise<Entry | undefined>,
): readonly Act[] {
  const first =
    (what: string, call: (life: Life, there: Entry, random: Random) => Promise<void>): Act =>
    async (life, random, size) => {
      const there = await prepare(life, random, size);
      if (there === undefined) return;
      life.say(`the first call after that: ${what}`);
      await call(life, there, random);
      await life.compare(random);
    };
  return [
    first("get", (life, { ref, as }) => life.get(ref, as)),
    first("list", (life, { ref, as }) => life.list(ref.kind, ref.namespace, as)),
    first("resourceCount", (life) => life.assertCounts()),
    first("apply of what is there", (life, there) => life.apply(there)),
    first("apply of an earlier body", (life, there) => {
      const earlier = life.model
        .history(referenceKey(there.ref))
        .findLast(({ entry }) => entry && entry !== there);
      return life.apply(earlier?.entry ?? there);
    }),
    first("create of what is there", async (life, there) => {
      if (life.takes("create", there.ref))
        await life.apply(there, over("absent", false, ' with ifRevision "absent"'));
    }),
    first("delete", (life, { ref }) => life.delete(ref)),
    first("writes at once", (life, _, random) =>
      life.writeAll(life.plan(random, life.population.refs)),
    ),
    first("watch", (life, _, random) => follow(life, random, 1)),
    first("snapshot", (life, _, random) => snapshot(life, random, 1)),
    first("restore", (life, _, random) => restore(life, random, 2)),
  ];
}

export const firstCalls: readonly Act[] = eachVerbAfter(async (life, random) => {
  await climb(life, random, 2);
  await restart(life, random, 1);
  return life.model.present.get(referenceKey(climber(life)))?.entry;
});

const climber = (life: Life): ResourceRef => ({ ...life.population.places[0], name: "newest" });

/** One resource takes the store's newest revisions, so that a counter that falls back gives it one of them again. */
export const climb: Act = async (life, random, size) => {
  const ref = climber(life);
  life.say(`apply ${tellReference(ref)} ${size} times, then over earlier revisions`);
  await life.get(ref, life.drafts.fullest(ref.kind));
  // The first body comes back, for revisions that are made of the content.
  const first = life.model.history(referenceKey(ref))[0]?.entry ?? life.drafts.fresh(random, ref);
  for (let i = 0; i < size; i++) await life.apply(i === 0 ? first : life.drafts.fresh(random, ref));
  const stale = life.model.staleRevisions(referenceKey(ref));
  for (const revision of new Set([...stale.slice(0, 2), ...stale.slice(-2)])) {
    const condition = over(revision, false, ` over its earlier revision ${revision}`);
    if (life.takes("replace", ref)) await life.apply(first, condition);
    if (life.takes("delete", ref)) await life.delete(ref, condition);
  }
};

export const fall: Act = async (life) => {
  life.say(`delete ${tellReference(climber(life))}`);
  await life.get(climber(life), life.drafts.fullest(climber(life).kind));
  await life.delete(climber(life));
};

/**
 * Many writes of few resources, so that logs are compacted and rotated. No resource is written twice between two looks at what is
 * stored: a lost write is never covered up. Some resources are left behind on the way, there or deleted.
 */
export const churn =
  (clients: number): Act =>
  async (life, random, size) => {
    const round = 30;
    const refs = manyRefs(life, round + size / round);
    life.say(`${size} applies and deletes of a few dozen resources, ${clients} at a time`);
    const write = endingAtRareSteps(life, round);
    for (let done = 0; done < size; done += round) {
      const first = Math.floor(done / round / 3);
      const some = random.some(refs.slice(first, first + round), size - done);
      if (clients > 1) await life.writeAll(life.plan(random, some), clients, random);
      else for (const each of life.plan(random, some)) await write(each);
      await life.watches.settle();
      await assertLeft(life, `after ${done + some.length} of those writes`);
    }
  };

/** A write with more steps than any of the first ones compacts or rotates something: the store is ended at those steps. */
function endingAtRareSteps(life: Life, first: number): (write: Write) => Promise<void> {
  let [count, usual, left] = [0, 0, 16];
  return async (write) => {
    const looks: Promise<void>[] = [];
    let steps = 0;
    life.steps.listener = () => {
      if (++steps <= usual || count < first || left-- <= 0) return;
      const states = [life.model.entries(), written(life.model.entries(), write)];
      const when = `at step ${steps} of write ${count + 1}, where others had ${usual}`;
      looks.push(awaitedLater(assertLeft(life, when, states)));
    };
    await life.write(write).finally(() => (life.steps.listener = undefined));
    if (count++ < first) usual = Math.max(usual, steps);
    await Promise.all(looks);
  };
}

function written(state: Map<string, Entry>, { ref, entry }: Write): Map<string, Entry> {
  if (entry === undefined) state.delete(referenceKey(ref));
  return entry === undefined ? state : state.set(referenceKey(ref), entry);
}

/** A sudden end at the acknowledgements of writes that come at once, or each while those before it are on their way. */
export const acknowledge =
  (pace?: Pace): Act =>
  async (life, random, size) => {
    if (!life.canEnd) return;
    const { backend } = life;
    life.say(
      `${size} applies and deletes ${pace === undefined ? "at once" : `a few ${pace} apart`}`,
    );
    const writes = life.plan(random, manyRefs(life, size));
    const [acknowledged, all] = [life.model.entries(), life.model.entries()];
    for (const write of writes) written(all, write);
    let count = 0;
    const calls = [];
    for (const [i, write] of writes.entries()) {
      const { ref, entry } = write;
      const call = life.issue(write);
      // `unchanged` is an acknowledgement too.
      const twin = entry !== undefined && i % 4 === 3 ? backend.apply(entry.as, entry.body) : call;
      const ended = Promise.race([call, twin]).then(async () => {
        written(acknowledged, write);
        // Of many, the ends of likely batches and the last.
        if (++count < size && size > 12 && ![1, 11, 17, 33, 65, 101].includes(count)) return;
        const when = `as the write of ${tellReference(ref)} is acknowledged (${count} of ${size})`;
        await assertLeft(life, when, [new Map(acknowledged), all]);
      });
      const rest = life.longAnswer("a write among others", Promise.all([twin, ended]));
      calls.push(awaitedLater(Promise.all([life.expect(write, call), rest])));
      if (pace !== undefined) await pause(random, pace);
    }
    await Promise.all(calls);
  };

/** `close` amid writes, or amid a restore where `size` is 1 or above 100: what is acknowledged is there, what is refused is not. */
export const closeBusy: Act = async (life, random, size) => {
  if (!life.isDurable || life.others.length > 0) return;
  const { backend, model } = life;
  const made =
    (size === 1 || size > 100) && restores(life.claims)
      ? madeSnapshot(life, random, Math.max(30, size))
      : undefined;
  life.say(
    `${made ? "restore" : `${size} writes at once`}; close the store without waiting, and open it anew`,
  );
  const calls = issueAll(
    life,
    random,
    made ?? Array.from({ length: size }, () => life.ref(random)),
  );
  if (size < 100) await pause(random);
  const [{ kind }] = life.population.places;
  const watching = rejection(backend.watch(kind, undefined, life.drafts.fullest(kind)));
  // Only the second `close` is waited for.
  const closing = awaitedLater(backend.close());
  await life.reopen();
  await life.answer("close, and a watch just before it", Promise.all([closing, watching]));
  assertEqual(
    backend.subscriberCount(),
    0,
    "subscriberCount after a close that met an opening watch (CORE-111)",
  );
  const possible: Possible = new Map();
  for (const { key, entry, call } of calls) {
    const refusal = await life.answer("a write before close (CORE-006)", rejection(call));
    if (refusal && !["closed", "not_found"].some((code) => BackendError.is(refusal.value, code)))
      fail(`a write that was issued before close (CORE-006) was refused by ${show(refusal.value)}`);
    const before = possible.get(key) ?? [model.present.get(key)?.entry];
    const isNone = BackendError.is(refusal?.value) && refusal.value.outcome === "none";
    possible.set(key, refusal === undefined ? [entry] : isNone ? before : [...before, entry]);
  }
  await learnOutcome(life, possible, "close (CORE-006)");
  // The model has the last write of each resource only.
  life.watches.forgetMarks();
};

export const anew: Act = async (life) => {
  life.say("go on with a new store");
  await life.watches.settle();
  await life.beginAnew();
};

/** As long as the store gives out revisions that others have had, the resource that had the highest is written: it would be next. */
export const outrun: Act = async (life, random) => {
  const { model } = life;
  const changes = [...new Set(model.log)].flatMap((key) => model.history(key));
  const owners = new Map(changes.map(({ revision = "", entry }) => [revision, entry?.ref]));
  const order = new Intl.Collator("en", { numeric: true });
  const ref = owners.get([...owners.keys()].sort(order.compare).at(-1) ?? "");
  if (ref === undefined) return;
  life.say(`apply ${tellReference(ref)} until its revision is one that no resource has had`);
  do await life.apply(life.drafts.fresh(random, ref));
  while (owners.delete(model.present.get(referenceKey(ref))?.revision ?? ""));
};
