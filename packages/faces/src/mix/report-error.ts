/** Rewrites errors so that they name the mix and the part that failed. */

import {
  BackendError,
  formatReference,
  type ResourceRef,
  type StoreBackend,
  type Verb,
} from "@engenho/sdk";

interface ErrorContext {
  /** The name of the mix. */
  readonly backend: string;
  readonly verb: Verb | "live" | "logs" | "close";
  readonly ref: ResourceRef | undefined;
  /** Whether the mix is open. If it is, a closed part is reported as `unavailable`. */
  readonly isOpen: boolean;
}

/**
 * Puts the part's name in place of its backend's. The command names parts by their addresses,
 * because two of them may have the same backend.
 */
export function inPart({ name }: StoreBackend, error: unknown): unknown {
  if (!BackendError.is(error) || error.backend === undefined || error.backend === name)
    return error;
  const prefix = `${error.backend}: `;
  const reason = error.reason.startsWith(prefix) ? error.reason.slice(prefix.length) : error.reason;
  return new BackendError(error.code, `${name}: ${reason}`, {
    ...error,
    backend: name,
    cause: error,
  });
}

/**
 * Converts an error from a part, or from the mix itself, into the error that callers of the mix
 * receive.
 */
export function reportError(
  error: unknown,
  { backend, verb, ref, isOpen }: ErrorContext,
): BackendError {
  // `live` and `logs` are left out because callers may switch exhaustively over an error's verb.
  const known = BackendError.from(error, {
    ref,
    verb: verb === "live" || verb === "logs" ? undefined : verb,
  });
  const isLost = known.code === "closed" && known.backend !== undefined && isOpen;
  const subject = known.ref === undefined ? "" : ` ${formatReference(known.ref)}`;
  // A part's message already contains its name, the verb and the reference.
  const reason = known.backend === undefined ? `${verb}${subject}: ${known.reason}` : known.reason;
  // The temporary store that validates a restore has the mix's name, so its messages already have
  // the prefix.
  const text = known.backend === backend ? reason : `${backend}: ${reason}`;
  return new BackendError(isLost ? "unavailable" : known.code, text, {
    backend,
    verb: known.verb,
    ref: known.ref,
    field: known.field,
    outcome: known.outcome,
    retryable: known.retryable,
    cause: error,
  });
}
