/** An independent CBOR decoder for comparison: cborg, which the SDK does not use. */

import * as cborg from "cborg";
import type { ResourceRef } from "../../src/contract/index.ts";

/** Decodes a value, with maps as Maps. Returns undefined if cborg rejects the bytes. */
export function peerValue(bytes: Uint8Array, isStrict = false): unknown {
  try {
    return cborg.decode(bytes, {
      useMaps: true,
      rejectDuplicateMapKeys: isStrict,
      tags: { 64: taggedBytes },
    });
  } catch {
    return undefined;
  }
}

/** Tag 64 on a byte string does not change its value. */
function taggedBytes(decode: () => unknown): unknown {
  const value = decode();
  if (value instanceof Uint8Array) return value;
  throw new TypeError("tag 64 is on something other than a byte string");
}

/** Converts a value in any accepted byte encoding to bytes. */
export function peerBytes(value: unknown): Uint8Array | undefined {
  if (value instanceof Uint8Array) return value;
  const isBytes = Array.isArray(value) && value.every((item) => Number.isInteger(item));
  return isBytes && value.every((item) => item >= 0 && item < 256)
    ? Uint8Array.from(value)
    : undefined;
}

/** Converts a value to a reference, or returns undefined. */
export function peerReference(value: unknown): ResourceRef | undefined {
  if (!(value instanceof Map)) return undefined;
  const [kind, name] = [value.get("kind"), value.get("name")];
  const namespace = value.get("namespace") ?? undefined;
  if (typeof kind !== "string" || typeof name !== "string") return undefined;
  if (namespace === undefined || namespace === "") return { kind, name };
  return typeof namespace === "string" ? { kind, name, namespace } : undefined;
}

/** Errors for well-formed CBOR that our format forbids and another reader may accept. */
export const isPolicy: RegExp =
  /nested more than|^unsupported tag |tag 64 must be|a map key must be|not valid UTF-8|duplicate map key/;

/** Whether a value has map keys that cborg cannot compare or that our format forbids. */
export function hasOnlySimpleKeys(value: unknown): boolean {
  if (value instanceof Map) {
    return [...value].every(
      ([key, item]) =>
        (typeof key === "string" || Number.isSafeInteger(key) || typeof key === "bigint") &&
        hasOnlySimpleKeys(item),
    );
  }
  return !Array.isArray(value) || value.every(hasOnlySimpleKeys);
}
