/** Compares lists, snapshots and crash images with the states that the store may have been in. */

import {
  type Cursor,
  decodeSnapshot,
  encodeSnapshot,
  referenceKey,
  type Resource,
  type Revision,
} from "@engenho/sdk";
import { assertBytes, fail } from "../checkers/assertions.ts";
import { describeStates, type Entry } from "./bodies.ts";
import { keyPrefix, type Present, refOf, snapshotOf } from "./model.ts";
import { describeReference } from "./references.ts";
import type { Scenario } from "./scenario.ts";
import { showsEntry } from "./shows-entry.ts";

/** A store's contents, by key. */
export type State = ReadonlyMap<string, Entry>;

/** The result of a list or a snapshot. */
export interface Reading {
  readonly what: string;
  readonly items: readonly Resource[];
  readonly cursor?: Cursor;
  /** Only this kind is compared. Default: all. */
  readonly kind?: string | undefined;
  /** Whether all resources must come from the same state. Otherwise each may come from any state. */
  readonly isInstant: boolean;
}

/** Fails unless the reading matches one of the states. Returns that state's index, or -1 for a permitted mixture. */
export function assertAmong(
  scenario: Scenario,
  { what, items, kind, isInstant }: Reading,
  states: readonly State[],
): number {
  const found = new Map(items.map((item) => [referenceKey(item.ref), item]));
  if (found.size < items.length) fail(`${what}: a resource appears twice`);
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
      entry && item ? showsEntry(scenario.backend, entry, item.format, item, what) : entry === item,
    );
    if (shown.length === 0) {
      const is = item === undefined ? "is missing" : `has ${describeOrigin(scenario, item)}`;
      fail(`${what}: ${describeReference(refOf(key))} ${is}; expected ${describeStates(possible)}`);
    }
    if (shown.length === possible.length) continue;
    for (const [i, entry] of entries.entries()) if (!shown.includes(entry)) misfits[i]?.push(key);
  }
  const index = misfits.findIndex(({ length }) => length === 0);
  if (index < 0 && isInstant)
    fail(
      `${what} mixes different points in time: the store never held these ${found.size} resources together (${misfits[0]?.length} differ from the earliest possible state, ${misfits.at(-1)?.length} from the latest)`,
    );
  return index;
}

/** A snapshot's entries, in the form of a `native` list. */
export function itemsOf(snapshot: Uint8Array): readonly Resource[] {
  const rest = { format: "native", revision: "" as Revision };
  return decodeSnapshot(snapshot).map(({ ref, envelope }) => ({ ...rest, ref, body: envelope }));
}

/**
 * Opens a crash image taken at this instant and compares it with the allowed states. The store itself keeps running.
 * This finds a lost write before a later write, a compaction or `close` can hide it.
 */
export async function assertCrashImage(
  scenario: Scenario,
  when: string,
  states: readonly State[] = [scenario.model.entries()],
  isInstant = false,
): Promise<void> {
  const by = scenario.nextCrashHook();
  if (by === undefined) return;
  const end = by === "crash" ? "a crash (CORE-102)" : "a power loss (CORE-105)";
  const what = `the store after ${end} ${when}`;
  const left = await scenario.awaitLongCall(
    `opening ${what}`,
    scenario.instance.left(by),
    states.at(-1)?.size,
  );
  const items: Resource[] = [];
  for (const kind of new Set([
    ...scenario.population.kinds,
    ...scenario.model.refs().map((ref) => ref.kind),
  ])) {
    const listing = left.backend.list(kind, undefined, scenario.bodies.fullestFormat(kind));
    items.push(...(await scenario.awaitLongCall(`list of ${what}`, listing)).items);
  }
  await left.discard();
  assertAmong(scenario, { what, items, isInstant }, states);
}

/** Fails unless a list has exactly these resources, in this order. */
export function assertListed(
  items: readonly Resource[],
  expected: readonly Present[],
  what: string,
): void {
  const found = items.map(({ ref }) => referenceKey(ref));
  const wanted = expected.map(({ entry }) => referenceKey(entry.ref));
  const at = [...found, ""].findIndex((key, i) => key !== (wanted[i] ?? ""));
  if (at < 0) return;
  const [is = "", should] = [found[at], wanted[at]];
  const fault =
    should !== undefined && !found.includes(should)
      ? `${describeReference(refOf(should))} is missing`
      : `${describeReference(refOf(is))} ${wanted.includes(is) ? "is out of order or duplicated" : "should not be listed"}`;
  fail(
    `${what} (CORE-070): ${fault}, at item ${at + 1} (${expected.length} expected, ${items.length} found)`,
  );
}

/** Fails unless the snapshot matches the model. */
export function assertSnapshot(scenario: Scenario, bytes: Uint8Array): void {
  const entries = scenario.model.entries();
  if (Buffer.compare(bytes, snapshotOf(entries.values())) === 0) return;
  const what = `a snapshot of ${entries.size} resources (SNAP-002)`;
  if (/^o|overwritten by/.test(Buffer.from(bytes).toString()))
    fail(`${what} contains bytes from a buffer that the caller overwrote (SNAP-012)`);
  assertAmong(scenario, { what, items: itemsOf(bytes), isInstant: true }, [entries]);
  assertBytes(bytes, encodeSnapshot(decodeSnapshot(bytes)), `${what}: order and encoding`);
}

/** Describes where an unexpected body came from. */
export function describeOrigin({ backend, model }: Scenario, read: Resource): string {
  const change = model
    .history(referenceKey(read.ref))
    .find(({ entry }) => entry && showsEntry(backend, entry, read.format, read, ""));
  return change === undefined
    ? `a body of ${read.body.length} bytes that was never written to it`
    : `the body from step ${change.step} (${change.entry?.text})`;
}
