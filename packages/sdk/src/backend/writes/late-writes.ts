/** Tracks writes that timed out but may still reach the system. */

import type { ResourceRef, Revision } from "../../contract/index.ts";
import { referenceKey } from "../../reference/index.ts";
import type { Expected } from "../driver.ts";

/**
 * Remembers the revision that each indeterminate write expected. While that revision is stored, the
 * write can still take effect, so applying the same bytes must not be reported as `unchanged`.
 * Writing them again changes the revision and fences the old write.
 */
export class LateWrites {
  readonly #expected = new Map<string, Set<Expected>>();

  add(ref: ResourceRef, expected: Expected): void {
    const key = referenceKey(ref);
    this.#expected.set(key, new Set(this.#expected.get(key)).add(expected));
  }

  /** Whether a late write could replace this revision. An unconditional one could replace any. */
  mayReplace(ref: ResourceRef, revision: Revision): boolean {
    const expected = this.#expected.get(referenceKey(ref));
    return expected !== undefined && (expected.has(revision) || expected.has(undefined));
  }

  forget(ref: ResourceRef): void {
    if (this.#expected.size > 0) this.#expected.delete(referenceKey(ref));
  }
}
