/** Decides how a record spells the key that identifies a store. */

import { redactAddress } from "@engenho/sdk";

const secretWord = /(?<!by)pass|pwd|secret|token|auth|cred|sig/i;

/** Other names with `key` in them, such as `keyspace` and `rootKey`, select a store. */
const secretKey =
  /(?:access|account|admin|api|app|client|encryption|license|master|private|service|shared|ssl|subscription|tls)[_.-]?key/i;

/**
 * Returns the key as it is, because masking `key=shop` would make two stores one. A plugin promises
 * that its key has no secret, but some return the whole address. So a key with a login, or with a
 * parameter that is named as a credential, is masked like an address.
 */
export function recordedKey(key: string): string {
  const withOnlyCredentials = key.replaceAll(/[\w.-]+/g, (word) =>
    secretWord.test(word) || secretKey.test(word) ? word : word.replaceAll(/key/gi, "name"),
  );
  return redactAddress(withOnlyCredentials) === withOnlyCredentials ? key : redactAddress(key);
}
