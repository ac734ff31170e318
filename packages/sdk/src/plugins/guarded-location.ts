/** Calls a plugin's `parse` and `open`, so that its mistakes become one-line errors without secrets. */

import { BackendError, type StoreBackend } from "../contract/index.ts";
import {
  type AddressContext,
  type BackendPlugin,
  redactMessage,
  type StoreLocation,
} from "../plugin/index.ts";

/**
 * Parses an address with a plugin.
 *
 * @param module The plugin's name in messages.
 */
export function guardedLocation(
  plugin: BackendPlugin,
  module: string,
  address: string,
  context: AddressContext,
): StoreLocation {
  let location: StoreLocation | undefined;
  try {
    location = plugin.parse(address, context);
  } catch (error) {
    if (BackendError.is(error)) throw withoutSecrets(error, address);
    const reason = `the plugin ${module} could not parse the address: ${BackendError.from(error).reason}`;
    throw new BackendError("invalid_reference", redactMessage(reason, address), {
      verb: "open",
      field: "address",
    });
  }
  if (typeof location?.key !== "string" || typeof location.open !== "function") {
    // An async parse is a likely mistake, and its rejection must not crash the process.
    void Promise.resolve(location).catch(() => undefined);
    const reason = `the plugin ${module} is invalid: parse must return { key, open }, not a promise or another value`;
    throw new BackendError("unsupported", reason);
  }
  const parsed = location;
  return {
    ...parsed,
    key: parsed.key,
    async open(options) {
      let store: StoreBackend | undefined;
      try {
        store = await parsed.open(options);
      } catch (error) {
        throw withoutSecrets(error, address);
      }
      if (typeof store?.apply === "function") return store;
      const reason = `the plugin ${module} is invalid: open must return a StoreBackend, such as createBackend(driver, options)`;
      throw new BackendError("unsupported", reason);
    },
  };
}

/** Returns the same error unless it quotes a secret. The cause is dropped then, because it would quote it too. */
function withoutSecrets(error: unknown, address: string): unknown {
  const { code, reason, backend, verb, field, outcome, retryable } = BackendError.from(error);
  const redacted = redactMessage(reason, address);
  if (redacted === reason) return error;
  return new BackendError(code, redacted, { backend, verb, field, outcome, retryable });
}
