/** The fields that Go serializes even if they are not set. Generated clients require them. */

import { type Field, jsonFieldsOf } from "../schema/schema.ts";
import type { Json, JsonObject } from "../values/json.ts";

/** `omitempty` leaves these out. */
const scalarZeros: Readonly<Record<string, Json>> = {
  string: "",
  bool: false,
  int32: 0,
  int64: 0,
  double: 0,
};

/** These are structs in Go, which `omitempty` never leaves out. */
const structZeros: Readonly<Record<string, Json>> = { quantity: "0", intOrString: 0 };

/** What Go decodes a null in a list as. Undefined if it stays null. */
export function zeroOf(type: string): Json | undefined {
  return scalarZeros[type] ?? structZeros[type] ?? (jsonFieldsOf(type) && {});
}

function isAlwaysSerialized({ type, holds, isPointer, isOptional }: Field): boolean {
  return holds === "one" && !isPointer && !(isOptional && type in scalarZeros);
}

const zerosByType = new Map<string, readonly (readonly [name: string, zero: Json])[]>();

/** Returns the same object if it has them all. */
export function withZeroValues(object: JsonObject, type: string): JsonObject {
  const zeros = zerosByType.getOrInsertComputed(type, () =>
    [...(jsonFieldsOf(type)?.values() ?? [])].filter(isAlwaysSerialized).flatMap((field) => {
      const zero = zeroOf(field.type);
      return zero === undefined ? [] : [[field.name, zero] as const];
    }),
  );
  let filled: JsonObject | undefined;
  for (const [name, zero] of zeros) {
    if ((object[name] ?? null) !== null) continue;
    filled ??= { ...object };
    filled[name] = zero;
  }
  return filled ?? object;
}
