/** Builds a mapping, detecting duplicate keys and applying merge keys (`<<`). */

import type { ManifestValue } from "../manifest-value.ts";

/**
 * The typed value of each non-string key, per mapping. Kubernetes treats `1`, `1.0` and `"1"` as
 * different keys, and picks one at random when it converts to JSON, so such collisions are
 * rejected.
 */
const rawKeys = new WeakMap<object, Map<string, unknown>>();

function rawKeyOf(mapping: object, key: string): unknown {
  return rawKeys.get(mapping)?.get(key);
}

function setRawKey(mapping: object, key: string, raw: unknown): void {
  rawKeys.getOrInsertComputed(mapping, () => new Map()).set(key, raw);
}

export class MappingBuilder {
  readonly members: Map<string, ManifestValue> = new Map();
  /** The keys that came from a merge. The mapping may override each of them once. */
  #merged: Set<string> | undefined;

  /**
   * Adds a member. Returns false if the key is a duplicate or collides with a key of another type.
   *
   * @param raw The typed value of a non-string key; undefined for a string key.
   */
  put(key: string, value: ManifestValue, raw: unknown): boolean {
    const { members } = this;
    const { size } = members;
    members.set(key, value);
    if (members.size === size) {
      const overridesMergedKey = this.#merged?.delete(key) === true;
      return overridesMergedKey && raw === rawKeyOf(members, key);
    }
    if (raw !== undefined) setRawKey(members, key, raw);
    return true;
  }

  /**
   * Merges a mapping, or a list of mappings in which the first wins. As in Kubernetes, and contrary
   * to the YAML specification, merged keys replace earlier keys. Returns false for any other value
   * or a key collision.
   */
  merge(value: ManifestValue): boolean {
    this.#merged ??= new Set();
    for (const source of Array.isArray(value) ? value.toReversed() : [value]) {
      if (!(source instanceof Map)) return false;
      for (const [key, member] of source as ReadonlyMap<string, ManifestValue>) {
        // Mark the key before `put` so that it may replace an earlier one, and again afterwards
        // because `put` clears the mark.
        this.#merged.add(key);
        if (!this.put(key, member, rawKeyOf(source, key))) return false;
        this.#merged.add(key);
      }
    }
    return true;
  }
}
