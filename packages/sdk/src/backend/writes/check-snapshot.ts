/** Validates every entry of a snapshot before a restore begins. */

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

/** The start of the error message for an invalid snapshot. */
export const refusal = "the snapshot cannot be restored";

/**
 * Returns steps that validate a snapshot and produce its sorted entries. The bytes are copied
 * synchronously, because the caller may overwrite them. With `copy: false`, the steps do the
 * copying.
 *
 * @throws BackendError `corrupt` if the bytes are not a snapshot. If this backend cannot store some
 *   entries, one error that lists them.
 */
export function checkSnapshot(
  bytes: Uint8Array,
  domain: Domain,
  mint: (envelope: Uint8Array) => Revision,
  { copy }: RestoreOptions = {},
): Steps<Entry[]> {
  return checkCopy(copyOf(bytes, copy !== false), domain, mint);
}

/** Visits each entry of the copied snapshot. The store may keep the envelopes. */
type ReadCopy = (visit: (item: ReadEntry) => void) => Steps<void>;

function copyOf(snapshot: Uint8Array, isAtOnce: boolean): ReadCopy {
  const split = splitSnapshot(snapshot);
  const parts = split ?? [() => ({ bytes: copyBytes(snapshot), origin: 0 })];
  const copies = isAtOnce ? parts.map((copy) => copy()) : [];
  return function* (visit) {
    for (const [index, copy] of parts.entries()) {
      const { bytes, origin } = copies[index] ?? copy();
      // If the snapshot was not split, copy each envelope: a view would keep the whole snapshot in
      // memory.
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
        // Do not add the default namespace if that would collide with another entry of the
        // snapshot.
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

/**
 * Detects duplicate references. While the entries are sorted there can be none, so no Set is
 * needed.
 */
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
    if (this.#keys.has(key)) throw new BackendError("corrupt", "duplicate entry");
    this.#keys.add(key);
  }
}

/** The keys of all references as written in the snapshot, without default namespaces. */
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
