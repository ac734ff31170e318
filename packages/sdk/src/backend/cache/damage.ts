/** Tracks corrupt entries and rejects the reads that they affect. */

import { BackendError, type ResourceRef } from "../../contract/index.ts";
import type { DamagedEntry } from "../stored-entry.ts";
import { wrongResult } from "../wrong-result.ts";

/** What to do about a `denied` entry. An open store does not read it again. */
export const deniedAdvice = "correct its owner or mode, and restart any server of this store";

/** This reason has its own advice, because the usual apply or delete would discard every file. */
export const duplicateReason =
  "several files hold this resource; move all but one out of the store, and restart any server of it";

/** So has this one, because no write goes through a link. */
export const linkReason =
  "it is a symbolic link, which the store does not follow; move or mount its target in its place, and restart any server of this store";

/** Whether the usual advice, an apply or a delete, must not be added to this reason. */
export function hasOwnAdvice(reason: string): boolean {
  return reason.endsWith(duplicateReason) || reason.endsWith(linkReason);
}

/** The corrupt entries of a store. Writing or deleting the resource clears its entry. */
export class Damage {
  #entries: readonly DamagedEntry[] = [];

  get entries(): readonly DamagedEntry[] {
    return this.#entries;
  }

  /** Throws `corrupt` if this resource may be stored in a corrupt entry. */
  refuseReference(ref: ResourceRef): void {
    const damaged = this.#entries.find((entry) => covers(entry, ref));
    if (damaged !== undefined) throw corrupt(damaged);
  }

  /**
   * Throws `corrupt` if a list of this kind and namespace (undefined: all) could include a corrupt
   * entry.
   */
  refuseList(kind?: string, namespace?: string): void {
    const damaged = this.#entries.find((entry) => {
      const known = knownOf(entry);
      return (
        (kind === undefined || known.kind === undefined || known.kind === kind) &&
        (namespace === undefined || known.namespace === undefined || known.namespace === namespace)
      );
    });
    if (damaged !== undefined) throw corrupt(damaged);
  }

  covers(ref: ResourceRef): boolean {
    return this.#entries.some((entry) => covers(entry, ref));
  }

  /** The references of corrupt entries, where they are fully known. */
  certainReferences(): ResourceRef[] {
    return this.#entries.map(knownOf).flatMap(({ kind, name, namespace }) => {
      if (kind === undefined || name === undefined || namespace === undefined) return [];
      return [namespace === null ? { kind, name } : { kind, name, namespace }];
    });
  }

  /** The first corrupt entry whose reference is not fully known, so that nothing can remove it. */
  firstUncertain(): DamagedEntry | undefined {
    return this.#entries.find((entry) => !isCertain(knownOf(entry)));
  }

  /** Adds a corrupt entry, replacing any earlier one at the same location. */
  add(entry: DamagedEntry): void {
    this.#entries = [...this.#entries.filter(({ where }) => where !== entry.where), entry];
  }

  /** Clears the corrupt entries that a write or delete of this reference has repaired. */
  repair(ref: ResourceRef): void {
    if (this.#entries.length === 0) return;
    this.#entries = this.#entries.filter(
      (entry) => !(covers(entry, ref) && isRepairedBy(entry, ref)),
    );
  }

  /** Clears the corrupt entry at a location. */
  removeAt(place: string): void {
    this.#entries = this.#entries.filter(({ where }) => where !== place);
  }

  replaceAll(entries: readonly DamagedEntry[]): void {
    this.#entries = entries;
  }
}

/** Checked at each use, so that a store with such an entry still opens and can be restored. */
function knownOf(entry: DamagedEntry): DamagedEntry["known"] {
  const known = entry?.known;
  if (known !== undefined && known !== null) return known;
  const shape = "each damaged entry as { where, reason, known }, with an object as known";
  throw wrongResult("driver.load or changes", shape, known);
}

function covers(entry: DamagedEntry, ref: ResourceRef): boolean {
  const known = knownOf(entry);
  const { mayBe } = entry;
  return (
    (known.kind === undefined || known.kind === ref.kind) &&
    (known.name === undefined || known.name === ref.name) &&
    (known.namespace === undefined || known.namespace === (ref.namespace ?? null)) &&
    (mayBe === undefined || mayBe(ref))
  );
}

/** Whether the corrupt entry definitely belongs to this reference, not just possibly. */
function isRepairedBy({ known, isPlaceOf }: DamagedEntry, ref: ResourceRef): boolean {
  if (isPlaceOf !== undefined) return isPlaceOf(ref);
  return isCertain(known);
}

function isCertain({ kind, name, namespace }: DamagedEntry["known"]): boolean {
  return kind !== undefined && name !== undefined && namespace !== undefined;
}

function corrupt({ where, reason, denied }: DamagedEntry): BackendError {
  const details = denied === true ? { cause: new BackendError("permission_denied", reason) } : {};
  return new BackendError("corrupt", `${where} cannot be read: ${reason}`, details);
}
