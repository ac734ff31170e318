/** Steps of reads that overlap writes, and each other. */

import { BackendError, compareReferences, referenceKey, type ResourceRef } from "@engenho/sdk";
import { assertBytes } from "../../checkers/assertions.ts";
import { restores, snapshots } from "../../fixtures/snapshot-claims.ts";
import type { Life } from "../life.ts";
import { refOf, snapshotOf } from "../model.ts";
import { awaitedLater, paces, pause } from "../pause.ts";
import type { Reader } from "../reader.ts";
import { tellReference, unique } from "../references.ts";
import { formatShown } from "../shows-entry.ts";
import { assertAmong, itemsOf, type Reading } from "../states.ts";
import type { Act } from "./act.ts";

/** A list of a kind or a snapshot, with what the backend's claims promise of it. */
export async function readMany(
  life: Life,
  verb: "list" | "snapshot",
  kind: string,
  when: string,
): Promise<Reading> {
  const { backend, claims } = life;
  const what = `a ${verb} ${when}`;
  if (verb === "list") {
    const listing = backend.list(kind, undefined, life.drafts.fullest(kind));
    const { items, cursor } = await life.longAnswer(what, listing);
    return { what, items, cursor, kind, isInstant: claims.reads === "linearizable" };
  }
  const items = itemsOf(await life.longAnswer(what, backend.snapshot()));
  return {
    what,
    items,
    kind: claims.snapshot === "consistent" ? undefined : kind,
    isInstant: true,
  };
}

/** A read of everything, while one client writes at both ends of it in turn: a read in pages meets some of those writes only. */
export const beside =
  (verb: "list" | "snapshot" | "watch"): Act =>
  async (life, random, size) => {
    const { model, watches, population, claims } = life;
    if ((verb === "snapshot" && !snapshots(claims)) || (verb === "watch" && !life.canWatch)) return;
    const { kind } = population.places[0];
    const request = { kind, namespace: undefined, format: life.drafts.fullest(kind) };
    const all = [
      ...model.refs(),
      ...population.places.map((place) => ({ ...place, name: "a" })),
    ].sort(compareReferences);
    const mine = all.filter((ref) => ref.kind === kind);
    const others = verb === "snapshot" ? [all[0], all.at(-1)] : [];
    const hot = unique([...others, mine[0], mine.at(-1), ...random.some(mine, 2)] as ResourceRef[]);
    life.say(
      `${verb} ${model.present.size} resources while a client writes ${hot.map(tellReference).join(", ")} in turn`,
    );
    for (const pace of paces) {
      const [states, start] = [[model.entries()], model.log.length];
      const readers: Reader[] = [];
      const reads: { from: number; to: number; reading: Reading }[] = [];
      const when = `beside a writer (${verb === "list" ? "CONC-007" : "SNAP-017"})`;
      // Begins just before a write, and reads again as long as that one takes, up to `size` times.
      const read = async (from: number): Promise<void> => {
        for (let i = 0; i < size && states.length === from + 1; i++) {
          if (verb === "watch") readers.push(await watches.open(request));
          else
            reads.push({
              from,
              reading: await readMany(life, verb, kind, when),
              to: states.length,
            });
          await pause(random, pace);
        }
      };
      const clients = [];
      const every = model.present.size < 100 ? 1 : verb === "watch" ? 6 : 3;
      for (let i = 0; i < 12; i++) {
        if (i % every === 0) clients.push(awaitedLater(read(i)));
        // It takes two writes within one read to tear it.
        if (i % 2 === 0) await pause(random, pace);
        // The second one is never deleted, so that no state comes twice.
        const ref = hot[i % hot.length] as ResourceRef;
        await life.write(life.change(random, ref, ref === hot[1] ? 0 : 0.5));
        states.push(model.entries());
      }
      await Promise.all(clients);
      const resumed = new Set<string>();
      for (const { from, reading, to } of reads) {
        const index = assertAmong(life, reading, states.slice(from, to + 1));
        if (reading.cursor === undefined || index < 0 || !life.canWatch || !claims.resume) continue;
        if (resumed.has(`${from + index} ${reading.cursor}`)) continue;
        resumed.add(`${from + index} ${reading.cursor}`);
        const mark = watches.markOf(
          reading.cursor,
          request,
          "of a list beside a writer (CONC-010)",
          start + from + index,
        );
        await watches.resume(request, mark);
      }
      for (const reader of readers) await watches.finish(reader);
    }
  };

async function readToEnd(watch: AsyncIterable<unknown>): Promise<void> {
  for await (const _ of watch);
}

/** Reads at once, behind one of each verb that is aborted: no answer, signal or buffer of one is another's. */
export const together: Act = async (life, random) => {
  const { backend, population } = life;
  const entry = life.drafts.fresh(random, life.ref(random));
  const { ref, as } = entry;
  life.say(
    `apply ${tellReference(ref)}; get and list it in every format at once, and abort the first of those calls`,
  );
  await life.apply(entry);
  const controller = new AbortController();
  const { signal } = controller;
  const hasSnapshots = snapshots(life.claims);
  const aborted = Promise.allSettled([
    backend.get(ref, as, { signal }),
    backend.list(ref.kind, undefined, as, { signal }),
    hasSnapshots && backend.snapshot({ signal }),
    life.canWatch && backend.watch(ref.kind, undefined, as, { signal }).then(readToEnd),
  ]);
  const reads = [as, ...life.drafts.formats(ref.kind)].flatMap((format) => [
    life.get(ref, format),
    life.list(ref.kind, undefined, format),
  ]);
  for (const place of population.places.filter(({ kind }) => kind === ref.kind))
    reads.push(
      life.get({ ...place, name: ref.name }, as),
      life.list(ref.kind, place.namespace, as),
    );
  if (hasSnapshots) reads.push(...[1, 2, 3].map(async () => void (await life.snapshot())));
  if (random.chance(0.5)) controller.abort();
  else reads.push(pause(random).then(() => controller.abort()));
  const what = "an aborted read, or the iteration of a watch aborted while it opened (WATCH-023),";
  await Promise.all([life.answer(what, aborted), ...reads]);
  await life.assertCounts();
};

/** Reads that begin before a write and during it show the old or the new, and leave nothing old behind for later ones. */
export const overlap =
  (verb: "create" | "replace" | "delete" | "restore"): Act =>
  async (life, random) => {
    const { backend, model, drafts } = life;
    if (verb === "restore" && (!restores(life.claims) || life.claims.restore !== "atomic")) return;
    const ref = life.ref(random);
    const key = referenceKey(ref);
    // A long body is slow to read, so that the write overtakes the read.
    const old = drafts.draft(random, ref, random.pick(["small", "small", "large"]));
    const entry = verb === "delete" ? undefined : drafts.fresh(random, ref, old.as);
    const asked = life.format(random, ref.kind);
    const format = [old, entry ?? old].every((each) => formatShown(each, asked) === asked)
      ? asked
      : old.as;
    life.say(
      `${verb} ${tellReference(ref)} while gets and lists as ${format} are under way, and read it again`,
    );
    await life.apply(old);
    if (verb === "create") await life.delete(ref);
    const states = [verb === "create" ? undefined : old, entry].map(
      (each) => new Map(each && [[key, each]]),
    );
    const what = `get beside a ${verb} (CONC-001)`;
    const read = async (): Promise<void> => {
      const getting = backend.get(ref, format).then(
        (item) => [item],
        (error: unknown) => (BackendError.is(error, "not_found") ? [] : Promise.reject(error)),
      );
      const others = [
        backend.list(ref.kind, ref.namespace, format),
        ...(snapshots(life.claims) ? [backend.snapshot()] : []),
      ];
      const [items] = await life.answer(what, Promise.all([getting, ...others] as const));
      assertAmong(life, { what, items, isInstant: true }, states);
    };
    const readAgain = (): Promise<unknown> =>
      Promise.all([
        life.get(ref, format),
        life.list(ref.kind, ref.namespace, format),
        snapshots(life.claims) && life.snapshot(),
      ]);
    const calls: Promise<unknown>[] = random.chance(0.7) ? [awaitedLater(read())] : [];
    const entries = model.entries().set(key, entry ?? old);
    const writing =
      verb === "restore"
        ? life.restore({ bytes: snapshotOf(entries.values()), entries, text: "a snapshot" })
        : life.write({ ref, entry });
    // A read right after the write would cover up what an older one leaves in a cache.
    calls.push(awaitedLater(random.chance(0.5) ? writing.then(readAgain) : writing));
    for (const pace of random.chance(0.5) ? paces : [])
      calls.push(awaitedLater(pause(random, pace).then(read)));
    await Promise.all(calls);
    await readAgain();
  };

export const overwrite: Act = async (life) => {
  life.say("from here on, callers overwrite the bodies that they have applied or read");
  life.overwrites = true;
};

/** Where bodies are spelled anew, the model cannot tell that two reads agree. */
export const listAsGet: Act = async ({ backend, drafts, population }) => {
  for (const kind of population.kinds)
    for (const format of drafts.formats(kind))
      for (const item of (await backend.list(kind, undefined, format)).items)
        assertBytes(
          item.body,
          (await backend.get(item.ref, item.format)).body,
          `${tellReference(item.ref)} in a list as ${format}, compared with get`,
        );
};

/** Gets all that is there or ever was: more than the first level of a cache holds. */
export const getAll: Act = async (life, random) => {
  life.say("get every resource that was ever written");
  for (const ref of random.some([...new Set(life.model.log)], Infinity).map(refOf))
    await life.get(ref, life.drafts.fullest(ref.kind));
};
