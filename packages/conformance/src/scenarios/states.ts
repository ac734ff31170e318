/** Compares what a read of many resources gave with the states that the store may have been in. */

import {
  type Cursor,
  decodeSnapshot,
  encodeSnapshot,
  referenceKey,
  type Resource,
  type Revision,
} from "@engenho/sdk";
import { assertBytes, fail } from "../checkers/assertions.ts";
import type { Entry } from "./drafts.ts";
import type { Life } from "./life.ts";
import { keyPrefix, type Present, refOf, snapshotOf } from "./model.ts";
import { tellReference } from "./references.ts";
import { showsEntry } from "./shows-entry.ts";

/** What a store holds, by key. */
export type State = ReadonlyMap<string, Entry>;

/** The answer of a list or a snapshot. */
export interface Reading {
  readonly what: string;
  readonly items: readonly Resource[];
  readonly cursor?: Cursor;
  /** Only this kind is compared. Default: all. */
  readonly kind?: string | undefined;
  /** Whether all resources have to be of one state, or each of any. */
  readonly isInstant: boolean;
}

/** Fails unless the reading shows one of the states. Returns which; -1 for a mixture that is allowed. */
export function assertAmong(
  life: Life,
  { what, items, kind, isInstant }: Reading,
  states: readonly State[],
): number {
  const found = new Map(items.map((item) => [referenceKey(item.ref), item]));
  if (found.size < items.length) fail(`${what}: a resource is in it twice`);
  const misfits = states.map((): string[] => []);
  const keys = new Set(found.keys());
  for (const state of states) for (const key of state.keys()) keys.add(key);
  const prefix = kind === undefined ? "" : keyPrefix(kind);
  for (const key of keys) {
    if (!key.startsWith(prefix)) continue;
    const item = found.get(key);
    const entries = states.map((state) => state.get(key));
    const possible = entries.filter((entry, i) => entries.indexOf(entry) === i);
    const shown = possible.filter((entry) =>
      entry && item ? showsEntry(life.backend, entry, item.format, item, what) : entry === item,
    );
    if (shown.length === 0) {
      const due = possible.map((entry) => entry?.text ?? "gone").join(" or ");
      const is = item === undefined ? "is missing" : `has ${life.origin(item)}`;
      fail(`${what}: ${tellReference(refOf(key))} ${is}, and should be ${due}`);
    }
    if (shown.length === possible.length) continue;
    for (const [i, entry] of entries.entries()) if (!shown.includes(entry)) misfits[i]?.push(key);
  }
  const index = misfits.findIndex(({ length }) => length === 0);
  if (index < 0 && isInstant)
    fail(
      `${what} mixes moments: the store never held these ${found.size} resources together (${misfits[0]?.length} differ from the state before, ${misfits.at(-1)?.length} from the state after)`,
    );
  return index;
}

/** The entries of a snapshot, as a list in `native` has them. */
export function itemsOf(snapshot: Uint8Array): readonly Resource[] {
  const rest = { format: "native", revision: "" as Revision };
  return decodeSnapshot(snapshot).map(({ ref, envelope }) => ({ ...rest, ref, body: envelope }));
}

/**
 * Opens a copy of what a sudden end at this instant would leave, and compares it; the store itself goes on. A lost write is
 * found this way before a later write, a compaction or `close` makes up for it.
 */
export async function assertLeft(
  life: Life,
  when: string,
  states: readonly State[] = [life.model.entries()],
  isInstant = false,
): Promise<void> {
  const by = life.nextEnd();
  if (by === undefined) return;
  const end = by === "crash" ? "a sudden end (CORE-102)" : "a loss of power (CORE-105)";
  const what = `what is left by ${end} ${when}`;
  const left = await life.longAnswer(
    `opening ${what}`,
    life.instance.left(by),
    states.at(-1)?.size,
  );
  const items: Resource[] = [];
  for (const kind of new Set([
    ...life.population.kinds,
    ...life.model.refs().map((ref) => ref.kind),
  ])) {
    const listing = left.backend.list(kind, undefined, life.drafts.fullest(kind));
    items.push(...(await life.longAnswer(`list of ${what}`, listing)).items);
  }
  await left.discard();
  assertAmong(life, { what, items, isInstant }, states);
}

/** Fails unless a list has just these resources, in this order. */
export function assertListed(
  items: readonly Resource[],
  due: readonly Present[],
  what: string,
): void {
  const found = items.map(({ ref }) => referenceKey(ref));
  const wanted = due.map(({ entry }) => referenceKey(entry.ref));
  const at = [...found, ""].findIndex((key, i) => key !== (wanted[i] ?? ""));
  if (at < 0) return;
  const [is = "", should] = [found[at], wanted[at]];
  const fault =
    should !== undefined && !found.includes(should)
      ? `${tellReference(refOf(should))} is missing`
      : `${tellReference(refOf(is))} ${wanted.includes(is) ? "is out of order, or there twice" : "should not be there"}`;
  fail(
    `${what} (CORE-070): ${fault}, at item ${at + 1} (${due.length} expected, ${items.length} found)`,
  );
}

/** Fails unless it is the snapshot of the model. */
export function assertSnapshot(life: Life, bytes: Uint8Array): void {
  const entries = life.model.entries();
  if (Buffer.compare(bytes, snapshotOf(entries.values())) === 0) return;
  const what = `a snapshot of ${entries.size} resources (SNAP-002)`;
  if (/^o|overwritten by/.test(Buffer.from(bytes).toString()))
    fail(`${what} has bytes that a caller has overwritten (SNAP-012)`);
  assertAmong(life, { what, items: itemsOf(bytes), isInstant: true }, [entries]);
  assertBytes(bytes, encodeSnapshot(decodeSnapshot(bytes)), `${what}: order and encoding`);
}
