/** Gets a snapshot together with its facts, and finds the facts that a file has noted. */

import { decodeFacts, encodeFacts } from "./facts-text.ts";
import { decodeSnapshot } from "./snapshot.ts";
import { joinSteps } from "./cbor-writer.ts";
import { notesOf, type SnapshotNotes, withNotes } from "./snapshot-notes.ts";
import { atOnce } from "./steps.ts";
import {
  BackendError,
  type ReadOptions,
  type SnapshotFacts,
  type StoreBackend,
} from "../contract/index.ts";
import { scopeOfSkippedKinds, skippedKindsOf } from "../reference/scope.ts";

export interface SnapshotWithFacts {
  readonly bytes: Uint8Array;
  readonly facts: SnapshotFacts;
}

export async function snapshotWithFacts(
  store: Pick<StoreBackend, "snapshot">,
  options: ReadOptions = {},
): Promise<SnapshotWithFacts> {
  let facts: SnapshotFacts = {};
  const bytes = await store.snapshot({ ...options, onFacts: (given) => void (facts = given) });
  return { bytes, facts };
}

/** `skippedKinds` repeats a part of the scope, for releases that read no facts. */
export function notesFor(facts: SnapshotFacts): SnapshotNotes {
  return { facts: encodeFacts(facts), skippedKinds: skippedKindsOf(facts.scope) };
}

/** The snapshot with its facts as notes. One without entries has no place for them. */
export function withFactsNoted({ bytes, facts }: SnapshotWithFacts): Uint8Array {
  const notes = notesFor(facts);
  return notes.facts === undefined ? bytes : atOnce(joinSteps(withNotes(bytes, notes)));
}

/** @throws BackendError `corrupt` */
export function notedFacts(
  snapshot: Uint8Array,
  { facts, skippedKinds = [] }: SnapshotNotes = readableNotes(snapshot),
): SnapshotFacts {
  if (facts !== undefined) return decodeFacts(facts);
  if (skippedKinds.length === 0) return {};
  const refs = decodeSnapshot(snapshot).map(({ ref }) => ref);
  return { scope: scopeOfSkippedKinds(skippedKinds, refs) ?? [] };
}

/** The restore itself says what is wrong with a snapshot that does not even start like one. */
function readableNotes(snapshot: Uint8Array): SnapshotNotes {
  try {
    return notesOf(snapshot);
  } catch (error) {
    if (BackendError.is(error, "corrupt")) return {};
    throw error;
  }
}
