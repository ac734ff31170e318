/** One cell of the matrix: a snapshot goes from one backend into another, and back. */

import { decodeSnapshot, type SnapshotEntry, type StoreBackend } from "@engenho/sdk";
import { applyAtOnce } from "../checks/fixtures/apply-manifests.ts";
import type { Manifest } from "../checks/fixtures/fixtures.ts";
import { keepsBytes } from "../checks/fixtures/kind-capabilities.ts";
import { restores, snapshots } from "../checks/fixtures/snapshot-capabilities.ts";
import { readSnapshot } from "../checks/read-snapshot.ts";
import { contentProblems, manifestsOf, referenceProblems } from "./compare-store.ts";
import type { Aspect } from "./interop-report.ts";

/** The differences found in one cell. */
export interface Comparison {
  readonly aspects: Partial<Record<Aspect, "same" | "different">>;
  readonly problems: string[];
}

/** A new, empty store. */
export interface TestStore {
  readonly backend: StoreBackend;
  /** Reopens a durable store, so that reads come from storage and not from a cache. */
  stored(): Promise<StoreBackend>;
}

/** Opens a new, empty store. */
export type OpenStore = () => Promise<TestStore>;

/**
 * Applies the manifests to a new store of `from`, and sends its snapshot to a new store of `to` and
 * back.
 */
export async function roundTrip(
  manifests: readonly Manifest[],
  from: OpenStore,
  to: OpenStore,
): Promise<Comparison> {
  const comparison: Comparison = { aspects: {}, problems: [] };
  const { backend: source } = await from();
  await applyAtOnce(source, manifests);
  const sent = await source.snapshot();
  const entries = readSnapshot(sent);
  const exact = (kind: string): boolean => keepsBytes(source.capabilities, kind);
  // Check the source first, so that its losses are not blamed on the target.
  note(comparison, "references", "before it is sent", await referenceProblems(source, manifests));
  note(comparison, "content", "before it is sent", await contentProblems(source, manifests, exact));

  const returned = await restoreIntoTarget(comparison, entries, sent, to);
  if (returned === undefined || !restores(source.capabilities)) return comparison;
  await restoreIntoSource(comparison, entries, sent, returned, from);
  return comparison;
}

/** Restores a snapshot from another implementation. `expected` is how `to` must encode it. */
export async function restoreOneWay(
  snapshot: Uint8Array,
  expected: Uint8Array,
  to: OpenStore,
): Promise<Comparison> {
  const comparison: Comparison = { aspects: {}, problems: [] };
  await restoreIntoTarget(comparison, decodeSnapshot(snapshot), expected, to, snapshot);
  return comparison;
}

/** The target and its own snapshot. */
interface Returned {
  readonly snapshot: Uint8Array;
  readonly target: StoreBackend;
}

async function restoreIntoTarget(
  comparison: Comparison,
  entries: readonly SnapshotEntry[],
  expected: Uint8Array,
  to: OpenStore,
  sent: Uint8Array = expected,
): Promise<Returned | undefined> {
  const store = await to();
  await store.backend.restore(sent);
  const target = await store.stored();
  const exact = (kind: string): boolean => keepsBytes(target.capabilities, kind);
  const manifests = manifestsOf(entries, target, exact);
  note(comparison, "references", "there", await referenceProblems(target, entries));
  note(comparison, "content", "there", await contentProblems(target, manifests, exact));
  if (!snapshots(target.capabilities)) return undefined;
  const snapshot = await target.snapshot();
  if (entries.every(({ ref }) => exact(ref.kind)))
    note(comparison, "snapshot", "there", byteProblems(snapshot, expected));
  return { snapshot, target };
}

async function restoreIntoSource(
  comparison: Comparison,
  entries: readonly SnapshotEntry[],
  sent: Uint8Array,
  { snapshot, target }: Returned,
  from: OpenStore,
): Promise<void> {
  const store = await from();
  await store.backend.restore(snapshot);
  const home = await store.stored();
  const exact = (kind: string): boolean =>
    keepsBytes(home.capabilities, kind) && keepsBytes(target.capabilities, kind);
  note(comparison, "back", "back", await referenceProblems(home, entries));
  const manifests = manifestsOf(entries, home, exact);
  note(comparison, "back", "back", await contentProblems(home, manifests, exact));
  if (entries.every(({ ref }) => exact(ref.kind)))
    note(comparison, "back", "back", byteProblems(await home.snapshot(), sent));
}

/** Reports only where the bytes differ. The content comparison names the resource. */
function byteProblems(actual: Uint8Array, expected: Uint8Array): readonly string[] {
  if (actual.length === expected.length && actual.every((byte, i) => byte === expected[i]))
    return [];
  let at = 0;
  while (at < actual.length && actual[at] === expected[at]) at++;
  const sizes = `${actual.length} bytes instead of ${expected.length}`;
  return [`the snapshot's bytes differ from byte ${at} on (${sizes})`];
}

function note(
  { aspects, problems }: Comparison,
  aspect: Aspect,
  where: string,
  found: readonly string[],
): void {
  if (found.length > 0) aspects[aspect] = "different";
  else aspects[aspect] ??= "same";
  const more = found.length > 3 ? [`and ${found.length - 3} more`] : [];
  const label = aspect === where ? where : `${aspect}, ${where}`;
  problems.push(...[...found.slice(0, 3), ...more].map((problem) => `${label}: ${problem}`));
}
