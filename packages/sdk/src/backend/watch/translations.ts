/** Caches translations, so that a thousand watches do not translate one change a thousand times. */

import { BackendError, type ResourceFormat } from "../../contract/index.ts";
import { isBytes } from "../../contract/is-bytes.ts";
import type { Entry } from "../cache/entry.ts";

/** The cache size in bytes. A store with more than this is translated again by every list. */
const maxBytes = 16 * 1024 * 1024;

/** The size charged for a cached error. */
const errorBytes = 256;

/** A translation, or the error that prevented it. */
type Outcome = Uint8Array | BackendError;

type Generation = WeakMap<Entry, Map<ResourceFormat, Outcome>>;

/**
 * A two-generation cache by entry and format. When the recent generation fills up, the older one is
 * dropped, which is cheaper than tracking the least recently used item. Weak keys release the
 * translations of removed entries.
 */
export class Translations {
  #recent: Generation = new WeakMap();
  #recentBytes = 0;
  #older: Generation = new WeakMap();

  /**
   * Returns a translation, whose bytes must not be modified. Rethrows a cached error from
   * `translate`.
   */
  get(entry: Entry, format: ResourceFormat, translate: () => Uint8Array): Uint8Array {
    let outcome = this.#recent.get(entry)?.get(format);
    if (outcome === undefined) {
      outcome = this.#older.get(entry)?.get(format) ?? outcomeOf(translate);
      this.#remember(entry, format, outcome);
    }
    if (!isBytes(outcome)) throw outcome;
    return outcome;
  }

  #remember(entry: Entry, format: ResourceFormat, outcome: Outcome): void {
    const bytes = isBytes(outcome) ? outcome.length : errorBytes;
    if (bytes > maxBytes / 2) return;
    if (this.#recentBytes + bytes > maxBytes / 2) {
      this.#older = this.#recent;
      this.#recent = new WeakMap();
      this.#recentBytes = 0;
    }
    this.#recentBytes += bytes;
    this.#recent.getOrInsertComputed(entry, () => new Map()).set(format, outcome);
  }
}

function outcomeOf(translate: () => Uint8Array): Outcome {
  try {
    return translate();
  } catch (error) {
    if (BackendError.is(error, "unsupported_format")) return error;
    throw error;
  }
}
