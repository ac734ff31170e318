/** Steps of others: further handles of a store, and other clients of its system. */

import { referenceKey, type StoreBackend } from "@engenho/sdk";
import { rejection } from "../../checkers/assertions.ts";
import { mapConcurrently } from "../../runner/map-concurrently.ts";
import { noteProgress } from "../../runner/requirement-scope.ts";
import type { Life, Write } from "../life.ts";
import { sameBytes } from "../model.ts";
import { awaitedLater, type Pace, paces, pause } from "../pause.ts";
import { tellReference } from "../references.ts";
import type { Act } from "./act.ts";
import { eachVerbAfter } from "./openings.ts";
import { manyRefs } from "./snapshots.ts";

export const isShared = ({ claims, context }: Life): boolean =>
  claims.sharing === "shared" && context.subject.reopen !== undefined;
export const hasOutside = (life: Life): boolean =>
  life.claims.externalWrites && (life.context.subject.outside !== undefined || isShared(life));

/** Opens the store once more while it is written to all the time. Each resource is written once: what is missed stays missed. */
export const join =
  (pace?: Pace): Act =>
  async (life, random, size) => {
    const { claims, backend } = life;
    if (life.context.subject.reopen === undefined) return;
    if (life.others.length >= 2) await leave(life, random, 1);
    const isAlone = !isShared(life) && hasOutside(life) && life.isDurable;
    life.say(`open the store ${isAlone ? "anew" : "once more"} while other clients write`);
    if (isAlone) await life.outside();
    if (isAlone) await life.close();
    let isOpening = true;
    const queue = random.some(manyRefs(life, size), size).values();
    const busy = Promise.withResolvers<void>();
    const client = async (delay: number): Promise<void> => {
      // Out of step with each other, so that a write lands at every moment.
      for (let i = 0; i < delay; i++) await pause(random, pace);
      for (const ref of queue) {
        const write = life.change(random, ref);
        await (isAlone ? writeOutside(life, write) : life.write(write)).finally(busy.resolve);
        await pause(random, pace);
        if (!isOpening) return;
      }
    };
    const open = async (): Promise<void> => {
      await busy.promise;
      await pause(random, pace);
      if (isAlone) return await life.openAnew();
      const opening = life.instance.openAgain();
      if (claims.sharing === "shared") life.others.push(await life.longAnswer("open", opening));
      else if (claims.sharing === "exclusive")
        await life.refused("opening an exclusive store again (CORE-017)", opening, ["locked"]);
      else if ((await rejection(opening)) === undefined) await (await opening).close();
    };
    await Promise.all([open().finally(() => (isOpening = false)), ...[0, 1, 2, 3, 4].map(client)]);
    await life.use(life.handles.at(-1) ?? backend);
    life.say("read everything");
    await life.compare(random);
  };

export const leave: Act = async (life) => {
  const closed = life.others.shift();
  if (closed === undefined) return;
  await life.answer("close of a handle", closed.close());
  await life.watches.ended(closed);
  await life.use(life.instance.backend);
  life.say("close the second handle");
};

/** The handle that came first may own what the others share: a connection, a poller. The life goes on with a new store. */
export const outlive: Act = async (life, random) => {
  const { backend: first } = life.instance;
  if (life.others.length === 0) return;
  await life.answer("close of the first handle", first.close());
  await life.watches.ended(first);
  for (const handle of life.others) {
    await life.use(handle);
    life.say("the first handle is closed; write, and read everything");
    await life.writeAll(life.plan(random, life.population.refs));
    await life.compare(random);
  }
  await life.beginAnew();
};

/** Every handle has come to know everything; its watches without a read that would make it look. */
export const agree: Act = async (life, random) => {
  await life.watches.settle();
  for (const handle of life.handles) {
    life.backend = handle;
    life.say("read everything");
    await life.catchUp();
    await life.compare(random);
  }
};

/** All handles write at once, long bodies and short ones: changes are committed in another order than they were begun in. */
export const chorus: Act = async (life, random, size) => {
  const { handles } = life;
  if (handles.length === 1) return;
  for (const handle of handles) await life.use(handle);
  life.say(
    `${size} applies and deletes of different resources by ${handles.length} handles at once`,
  );
  const calls = [];
  for (const [i, ref] of manyRefs(life, size).entries()) {
    const write =
      i % 7 === 0
        ? { ref, entry: life.drafts.draft(random, ref, "large") }
        : life.change(random, ref);
    life.backend = handles[i % handles.length] as StoreBackend;
    calls.push(awaitedLater(life.write(write)));
    await pause(random, paces[Math.floor((3 * i) / size)]);
  }
  await Promise.all(calls);
  await agree(life, random, 1);
};

export async function writeOutside(life: Life, { ref, entry }: Write): Promise<void> {
  const writer = await life.outside();
  await (entry === undefined ? writer.remove(ref) : writer.put(entry.envelope));
  noteProgress();
  // What another client wrote need not survive a loss of power.
  life.isOriginal = false;
  // The change before it may come as one with this, like one of theirs.
  const last = life.model.history(referenceKey(ref)).at(-1);
  if (last !== undefined) last.by = undefined;
  life.model.write(referenceKey(ref), entry);
}

export async function writeAllOutside(
  life: Life,
  writes: readonly Write[],
  clients = 40,
): Promise<void> {
  await mapConcurrently(writes, clients, (write) => writeOutside(life, write));
}

/** Others write to the system, and remove what is there. */
export const outside: Act = async (life, random, size) => {
  if (!hasOutside(life)) return;
  for (const ref of random.some(life.population.refs, size)) {
    const odd = life.drafts.draft(random, ref);
    const isNew = !life.model
      .history(referenceKey(ref))
      .some(({ entry }) => entry?.value === odd.value || sameBytes(entry, odd));
    const write = isNew && random.chance(0.3) ? { ref, entry: odd } : life.change(random, ref);
    const { entry } = write;
    life.say(`another client ${entry === undefined ? "removes" : "writes"} ${tellReference(ref)}`);
    await writeOutside(life, write);
  }
  if (random.chance(0.5)) await life.watches.settle();
  await life.catchUp();
  await life.compare(random);
};

/** Others change a resource and change it back before the handle looks: only its revision shows that. */
export const undo: Act = async (life, random) => {
  if (!hasOutside(life)) return;
  for (const deletes of [0, 1]) {
    const entry = life.drafts.fresh(random, life.ref(random));
    const { ref, as } = entry;
    life.say(
      `apply ${tellReference(ref)}; another client ${deletes ? "removes" : "replaces"} it, and puts it back`,
    );
    await life.apply(entry);
    await life.watches.settle();
    await writeOutside(life, life.change(random, ref, deletes));
    await writeOutside(life, { ref, entry });
    await life.catchUp();
    await life.get(ref, as);
    await life.watches.settle();
  }
};

/** More changes than a feed hands over at once, or keeps, while the handle is asked nothing. */
export const flood: Act = async (life, random, size) => {
  if (!hasOutside(life)) return;
  life.say(`another client writes and removes ${size} resources without a pause`);
  // Where reads may lag, what came and went could still be to come.
  const repeated = life.claims.reads === "linearizable" ? 140 : 0;
  await mapConcurrently(manyRefs(life, size), 40, async (ref, i) => {
    // Some several times in a row: a feed may condense what it hands over at once.
    for (let left = i < repeated ? i % 4 : 0; left >= 0; left--)
      await writeOutside(life, life.change(random, ref, 0.5));
  });
  await agree(life, random, 1);
};

/** Where reads are linearizable, every verb knows at once what others have written. Bodies keep their length. */
export const firstCallsAfterOthers: readonly Act[] = eachVerbAfter(async (life, random) => {
  if (!hasOutside(life)) return undefined;
  const own = life.drafts.fresh(random, life.ref(random));
  const { ref, as } = own;
  const [entry, created] = [
    life.drafts.fresh(random, ref, as),
    { ...ref, name: `new-${own.value}` },
  ];
  life.say(`apply and get ${tellReference(ref)}; another client replaces it and creates one more`);
  await life.apply(own);
  await life.get(ref, as);
  for (const deletes of [0, 1]) await life.write(life.change(random, created, deletes));
  await writeOutside(life, life.change(random, created));
  await writeOutside(life, { ref, entry });
  await life.catchUp();
  return entry;
});
