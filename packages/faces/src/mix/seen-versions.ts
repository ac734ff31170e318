/**
 * Tells an outdated copy from one that a client has edited. A late write to the source makes a copy
 * outdated, and the move then has to replace it.
 */

import { referenceKey } from "@engenho/sdk";
import { isSame } from "./edited-copies.ts";
import type { Misplaced, Survey } from "./misplaced.ts";

/** The versions of each resource that one run of a move has checked, or has read in a source. */
export class SeenVersions {
  readonly #byKey = new Map<string, Uint8Array[]>();

  /** @param checked What the parts held when the move was accepted. */
  constructor(checked: Survey | undefined) {
    if (checked === undefined || checked.misplaced.length === 0) return;
    this.add(checked.misplaced);
    for (const entries of checked.held.values())
      for (const { ref, envelope } of entries) {
        const key = referenceKey(ref);
        if (this.#byKey.has(key)) this.#note(key, envelope);
      }
  }

  /** Returns the resources with all their versions so far as `replaceable`. */
  add(misplaced: readonly Misplaced[]): readonly Misplaced[] {
    return misplaced.map((one) => ({
      ...one,
      replaceable: this.#note(referenceKey(one.full), one.envelope),
    }));
  }

  #note(key: string, envelope: Uint8Array): readonly Uint8Array[] {
    const versions = this.#byKey.getOrInsert(key, []);
    if (!versions.some((version) => isSame(version, envelope))) versions.push(envelope);
    return versions;
  }
}
