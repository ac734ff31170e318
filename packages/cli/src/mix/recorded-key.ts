/** Decides how a record spells the key that identifies a store. */

import { redactAddress } from "@engenho/sdk";

/** These parameters select a store, although an address masks them. */
const selector =
  /(?<![\w.-])(?:key(?:[_-]?(?:space|prefix))?|(?:root|partition|shard|store)[_-]?key)=/gi;

/** Splits the word `key`, so that the name no longer suggests a secret. */
const disguise = "-.-.-";

/**
 * A plugin promises that its key has no secret, but some return the whole address. So a key is
 * masked like an address, except for the selectors: masking `key=shop` would make two stores one.
 */
export function recordedKey(key: string): string {
  const disguised = key.replaceAll(selector, (name) => name.replace(/k/i, `$&${disguise}`));
  return disguised === key ? redactAddress(key) : redactAddress(disguised).replaceAll(disguise, "");
}
