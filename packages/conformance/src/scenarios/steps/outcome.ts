/** What became of writes whose callers had no answer. */

import { type ApplyResult, BackendError, referenceKey, type ResourceRef } from "@engenho/sdk";
import { assertEqual, fail, rejection } from "../../checkers/assertions.ts";
import type { Entry } from "../drafts.ts";
import type { Life, TakenSnapshot, Write } from "../life.ts";
import { awaitedLater } from "../pause.ts";
import type { Random } from "../random.ts";
import { refOf, sameBytes } from "../model.ts";
import { tellReference } from "../references.ts";
import { formatShown, showsEntry } from "../shows-entry.ts";
import { assertAmong } from "../states.ts";

/** What may be there of each resource, by key; undefined stands for nothing. */
export type Possible = Map<string, readonly (Entry | undefined)[]>;

/** What a call that is under way is to make of one resource. */
interface Issued {
  readonly key: string;
  readonly entry: Entry | undefined;
  readonly call: Promise<unknown>;
}

/** Begins a restore, or a write of each reference. */
export function issueAll(
  life: Life,
  random: Random,
  what: TakenSnapshot | readonly ResourceRef[],
  deletes?: number,
): readonly Issued[] {
  if (!("bytes" in what))
    return life.plan(random, what, deletes).map((write) => ({
      key: referenceKey(write.ref),
      entry: write.entry,
      call: life.issue(write),
    }));
  const call = awaitedLater(life.backend.restore(what.bytes));
  const keys = new Set([...life.model.present.keys(), ...what.entries.keys()]);
  return [...keys].map((key) => ({ key, entry: what.entries.get(key), call }));
}

/** Finds out which of the possible states is there, and has the model know it. */
export async function learnOutcome(
  life: Life,
  possible: Possible,
  after: string,
  isAtomic = false,
): Promise<void> {
  const { backend, model } = life;
  const found = new Set<number>();
  for (const [key, entries] of possible) {
    const ref = refOf(key);
    const format = life.drafts.fullest(ref.kind);
    const what = `get ${tellReference(ref)} after ${after}`;
    const read = await life.answer(what, backend.get(ref, format).catch(missing));
    const index = entries.findIndex((entry) =>
      entry === undefined || read === undefined
        ? entry === read
        : showsEntry(backend, entry, format, read, what),
    );
    if (index < 0)
      fail(
        `${what}: it ${read === undefined ? "is gone" : `has ${life.origin(read)}`}, and should be ${entries.map((entry) => entry?.text ?? "gone").join(" or ")}`,
      );
    const there = model.present.get(key)?.entry;
    const entry = entries[index];
    const isSame = entry === undefined ? there === undefined : sameBytes(there, entry);
    if (!isSame) model.write(key, entry, { revision: read?.revision });
    const [old, next] = entries;
    if (entries.length > 1 && !(next === undefined ? old === next : sameBytes(old, next)))
      found.add(index);
  }
  if (isAtomic && found.size > 1)
    fail(
      `after ${after} some of what was before the restore is there, and some of what was to come (SNAP-013)`,
    );
}

function missing(error: unknown): undefined {
  if (!BackendError.is(error, "not_found")) throw error;
}

/** Notes a write of unknown outcome, and the next apply of its resource, which decides it (CONC-005). */
export async function decide(
  life: Life,
  unknown: Write,
  next: Write,
  call: Promise<ApplyResult | void> = life.issue(next),
): Promise<void> {
  const [key, by] = [referenceKey(next.ref), life.backend];
  life.model.write(key, unknown.entry, { how: "unsure", by });
  const result = await life.answer("apply after a write of unknown outcome", call);
  life.model.write(key, next.entry, { revision: (result as ApplyResult).revision, by });
}

/** A write that may have been refused: its outcome has to be true. */
export async function settleWrite(
  life: Life,
  random: Random,
  write: Write,
  call: Promise<ApplyResult | void>,
): Promise<void> {
  const error = (await life.answer("an interrupted write", rejection(call)))?.value;
  if (!BackendError.is(error)) await life.expect(write, call);
  else if (error.outcome !== "none") await decide(life, write, life.change(random, write.ref, 0));
  else
    await learnOutcome(
      life,
      new Map([
        [referenceKey(write.ref), [life.model.present.get(referenceKey(write.ref))?.entry]],
      ]),
      `a write that was "${error.code}" with outcome none (CONC-005)`,
    );
}

/** Whatever became of a write, a `get` between two lists that agree shows the same. */
export async function assertOneAnswer(life: Life, { ref, entry }: Write, times = 3): Promise<void> {
  const { backend } = life;
  const format = life.drafts.fullest(ref.kind);
  const key = referenceKey(ref);
  const possible = [life.model.present.get(key)?.entry, entry];
  // Without `native`, a get may be refused for its format.
  if (possible.some((each) => each && formatShown(each, format) !== format)) return;
  const listed = async (): Promise<string | undefined> => {
    const { items } = await life.answer("list", backend.list(ref.kind, ref.namespace, format));
    return items.find((item) => referenceKey(item.ref) === referenceKey(ref))?.revision;
  };
  for (let looks = 0; looks < times; looks++) {
    await new Promise((resolve) => setTimeout(resolve, looks));
    const before = await listed();
    const read = await life.answer("get", backend.get(ref, format).catch(missing));
    const states = possible.map((each) => new Map(each && [[key, each]]));
    assertAmong(
      life,
      { what: "get after an aborted write (CORE-056)", items: read ? [read] : [], isInstant: true },
      states,
    );
    if (before === (await listed()))
      assertEqual(
        read?.revision,
        before,
        `get ${tellReference(ref)} after an aborted write, compared with a list (CORE-073): revision`,
      );
  }
}
