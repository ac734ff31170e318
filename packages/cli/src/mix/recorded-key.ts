/** Decides how a record spells the key that identifies a store. */

import { redactExcept } from "@engenho/sdk/internal";

/** These parameters select a store, although an address masks them. */
const selector = /^(?:key(?:[_-]?(?:space|prefix))?|(?:root|partition|shard|store)[_-]?key)$/i;

/**
 * A plugin promises that its key has no secret, but some return the whole address. So a key is
 * masked like an address, except for the selectors: masking `key=shop` would make two stores one.
 */
export function recordedKey(key: string): string {
  return redactExcept(key, selector);
}
