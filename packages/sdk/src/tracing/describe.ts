/**
 * Extracts trace fields from arguments, results and errors. Invalid values can make these functions
 * throw, so call them inside `quietly`.
 */

import { BackendError, type ResourceRef, type WatchEvent } from "../contract/index.ts";
import { maxReferenceFieldLength } from "../reference/index.ts";
import type { TracedError, VerbContext } from "./messages.ts";

/** The fields of a call's context that are known so far. */
export type Facts = { -readonly [Name in keyof VerbContext]?: VerbContext[Name] };

/** Runs a function and ignores its errors, so that tracing never makes a call fail. */
export function quietly(describe: () => void): void {
  try {
    describe();
  } catch {
    // Omit the fields that could not be read.
  }
}

/** Copies a value if it has the shape of a reference. Otherwise returns undefined. */
function referenceOf(value: unknown): ResourceRef | undefined {
  if (typeof value !== "object" || value === null) return undefined;
  const { kind, name, namespace } = value as Partial<ResourceRef>;
  if (!isName(kind) || !isName(name)) return undefined;
  return isName(namespace) ? { kind, name, namespace } : { kind, name };
}

/** The `ref`, `kind` and `namespace` fields for a reference. */
export function aboutReference(value: unknown): Facts {
  const ref = referenceOf(value);
  return ref === undefined ? {} : { ref, ...aboutScope(ref.kind, ref.namespace) };
}

export function aboutScope(kind: unknown, namespace: unknown): Facts {
  return {
    ...(isName(kind) ? { kind } : {}),
    ...(isName(namespace) ? { namespace } : {}),
  };
}

export function aboutFormat(format: unknown): Facts {
  return isName(format) ? { format } : {};
}

/** The length of a Uint8Array, or undefined for any other value. */
export function lengthOf(bytes: unknown): number | undefined {
  return bytes instanceof Uint8Array ? bytes.byteLength : undefined;
}

export function aboutInput(bytes: unknown): Facts {
  const bytesIn = lengthOf(bytes);
  return bytesIn === undefined ? {} : { bytesIn };
}

export function aboutOutput(bytes: unknown): Facts {
  const bytesOut = lengthOf(bytes);
  return bytesOut === undefined ? {} : { bytesOut };
}

/** Extracts the fields of an error that are safe to publish. */
export function tracedError(error: unknown): TracedError {
  let traced: TracedError = { name: "unknown" };
  quietly(() => {
    if (!(error instanceof Error)) return;
    traced = { name: isName(error.name) ? error.name : "Error" };
    if (!BackendError.is(error)) return;
    const { name, code, message, outcome, retryable, field } = error;
    traced = { name, code, message, outcome, retryable, ...(field === undefined ? {} : { field }) };
  });
  return traced;
}

/** The trace fields of a watch event. */
export function aboutEvent(event: WatchEvent): {
  readonly ref?: ResourceRef;
  readonly format?: string;
  readonly bytesOut?: number;
} {
  if (!("resource" in event)) return {};
  const { ref, format, bytesOut } = {
    ...aboutReference(event.resource.ref),
    ...aboutFormat(event.resource.format),
    ...aboutOutput(event.resource.body),
  };
  return {
    ...(ref === undefined ? {} : { ref }),
    ...(format === undefined ? {} : { format }),
    ...(bytesOut === undefined ? {} : { bytesOut }),
  };
}

/**
 * A string too long to be part of a reference may be a misplaced manifest, so it is not published.
 */
function isName(value: unknown): value is string {
  return typeof value === "string" && value !== "" && value.length <= 2 * maxReferenceFieldLength;
}
