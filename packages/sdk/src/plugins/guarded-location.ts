/**
 * Calls a plugin's `parse` and `open`, so that its mistakes become one-line errors without secrets.
 */

import { BackendError, type StoreBackend } from "../contract/index.ts";
import {
  type AddressContext,
  type BackendPlugin,
  redactAddress,
  redactMessage,
  type StoreLocation,
} from "../plugin/index.ts";
import type { PluginOrigin } from "./load-plugin.ts";
import { runtimeAdvice } from "./runtime.ts";
import { isMistake, withSamePlaces, withThrowPlace } from "./thrown-at.ts";

/** Parses an address with a plugin. */
export function guardedLocation(
  plugin: BackendPlugin,
  { module, source }: PluginOrigin,
  address: string,
  context: AddressContext,
): StoreLocation {
  let location: StoreLocation | undefined;
  try {
    location = plugin.parse(address, context);
  } catch (error) {
    if (BackendError.is(error)) throw withoutSecrets(error, address);
    const reason = `the plugin ${module} could not parse the address: ${BackendError.from(error).reason}`;
    const placed = isMistake(error) ? withThrowPlace(reason, error) : reason;
    throw new BackendError("invalid_reference", redactMessage(placed, address), {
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
        // The built-in plugins name their directory or server themselves.
        const named = source === "built-in" ? error : withAddress(withAdvice(error), address);
        throw withoutSecrets(named, address);
      }
      if (typeof store?.apply === "function") return store;
      const reason = `the plugin ${module} is invalid: open must return a StoreBackend, such as createBackend(driver, options)`;
      throw new BackendError("unsupported", reason);
    },
  };
}

function withAdvice(error: unknown): unknown {
  const advice = runtimeAdvice(error);
  if (advice === undefined) return error;
  const reason = `${BackendError.from(error).reason}; ${advice}`;
  return new BackendError("unsupported", reason, { cause: error });
}

/** A command may open several stores, and a client library's error seldom says which one failed. */
function withAddress(error: unknown, address: string): unknown {
  const known = BackendError.from(error);
  const shown = redactAddress(address);
  if (known.reason.includes(address) || known.reason.includes(shown)) return error;
  const { code, reason, backend, verb, field, outcome, retryable } = known;
  const details = { backend, verb, field, outcome, retryable, cause: error };
  return new BackendError(code, `${shown}: ${reason}`, details);
}

/**
 * Returns the same error unless it quotes a secret. The cause is dropped then, because it would
 * quote it too. An `internal` error keeps only the places of its stack.
 */
function withoutSecrets(error: unknown, address: string): unknown {
  const { code, reason, backend, verb, field, outcome, retryable } = BackendError.from(error);
  const redacted = redactMessage(reason, address);
  if (redacted === reason) return error;
  const details = { backend, verb, field, outcome, retryable };
  if (code !== "internal") return new BackendError(code, redacted, details);
  return new BackendError(code, redacted, { ...details, cause: withSamePlaces(redacted, error) });
}
