/** Looks at every entry of a snapshot before anything is restored from it. */

import {
  BackendError,
  type ResourceRef,
  type RestoreOptions,
  type Revision,
} from "../../contract/index.ts";
import { type ReadEntry, readSnapshot } from "../../codec/snapshot-reader.ts";
import { splitSnapshot } from "../../codec/split-snapshot.ts";
import { atOnce, type Steps } from "../../codec/steps.ts";
import { compareReferences, referenceKey } from "../../reference/index.ts";
import type { Domain } from "../domain.ts";
import { draftFromEnvelope, type Entry, entryOf } from "../cache/entry.ts";
import { copyBytes } from "../cache/bytes.ts";
import { Failures } from "./failures.ts";

/** What the error of a refused snapshot begins with. */
export const refusal = "the snapshot cannot be restored";

/**
 * The snapshot's entries, in snapshot order. Its bytes are copied at once, since the caller may overwrite them; the steps do the rest.
 * With `copy: false` the steps copy too.
 *
 * @throws BackendError `corrupt` for bytes that are not a snapshot; the first offender's code for one
 * whose entries this backend cannot hold, naming each.
 */
export function checkSnapshot(
  bytes: Uint8Array,
  domain: Domain,
  mint: (envelope: Uint8Array) => Revision,
  { copy }: RestoreOptions = {},
): Steps<Entry[]> {
  return checkCopy(copyOf(bytes, copy !== false), domain, mint);
}

/** Visits each entry of a snapshot, whose envelope the store may keep. */
type ReadCopy = (visit: (item: ReadEntry) => void) => Steps<void>;

function copyOf(snapshot: Uint8Array, isAtOnce: boolean): ReadCopy {
  const split = splitSnapshot(snapshot);
  const parts = split ?? [() => ({ bytes: copyBytes(snapshot), origin: 0 })];
  const copies = isAtOnce ? parts.map((copy) => copy()) : [];
  return function* (visit) {
    for (const [index, copy] of parts.entries()) {
      const { bytes, origin } = copies[index] ?? copy();
      // A view would keep all of a snapshot that is in one piece.
      const take = (start: number, end: number): Uint8Array =>
        split === undefined ? bytes.slice(start, end) : bytes.subarray(start, end);
      readSnapshot(bytes, take, visit, origin);
      if (parts.length > 1) yield;
    }
  };
}

function* checkCopy(
  read: ReadCopy,
  domain: Domain,
  mint: (envelope: Uint8Array) => Revision,
): Steps<Entry[]> {
  const seen = new SeenReferences();
  const offenders = new Failures();
  const entries: Entry[] = [];
  let given: ReadonlySet<string> | undefined;
  yield* read((item) => {
    try {
      let ref = domain.ownReference(item.ref, entries.at(-1)?.ref);
      if (ref !== item.ref && domain.mayLackNamespace) {
        // In its default namespace, it would meet another one of the snapshot.
        given ??= givenReferences(read);
        if (given.has(referenceKey(ref))) ({ ref } = item);
      }
      const entry = checkEntry(item, ref, domain, mint);
      seen.add(entry.ref, entries);
      entries.push(entry);
    } catch (error) {
      if (!BackendError.is(error)) throw error;
      offenders.add(item.ref, error);
    }
  });
  if (offenders.count > 0) throw offenders.toError(refusal);
  return seen.isInOrder ? entries : entries.sort((a, b) => compareReferences(a.ref, b.ref));
}

/** Refuses a reference that was there before; while they come in snapshot order, none can have been. */
class SeenReferences {
  #keys: Set<string> | undefined;

  get isInOrder(): boolean {
    return this.#keys === undefined;
  }

  add(ref: ResourceRef, before: readonly Entry[]): void {
    if (this.#keys === undefined) {
      const last = before.at(-1);
      if (last === undefined || compareReferences(last.ref, ref) < 0) return;
      this.#keys = new Set(before.map((entry) => referenceKey(entry.ref)));
    }
    const key = referenceKey(ref);
    if (this.#keys.has(key)) throw new BackendError("corrupt", "it is there twice");
    this.#keys.add(key);
  }
}

/** The keys of all references as they stand in the snapshot. */
function givenReferences(read: ReadCopy): ReadonlySet<string> {
  const keys = new Set<string>();
  atOnce(read(({ ref }) => keys.add(referenceKey(ref))));
  return keys;
}

function checkEntry(
  item: ReadEntry,
  ref: ResourceRef,
  domain: Domain,
  mint: (envelope: Uint8Array) => Revision,
): Entry {
  const draft = draftFromEnvelope(item.envelope, item.ref, ref, item);
  if (draft.format !== undefined) domain.format(draft.format, ref.kind);
  domain.size(draft.payloadLength, ref.kind);
  domain.envelope(draft.envelope.length, draft.payloadLength);
  return entryOf(draft, mint(draft.envelope));
}
