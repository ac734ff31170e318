/** Reads typed fields of a message. The protocol treats `null` like a missing field. */

import { isJsonObject, type JsonObject } from "./message-reader.ts";
import { ProtocolError } from "./protocol-error.ts";

interface FieldTypes {
  string: string;
  number: number;
  boolean: boolean;
  object: JsonObject;
  "list of objects": readonly JsonObject[];
  "list of strings": readonly string[];
}

const checks: Readonly<Record<keyof FieldTypes, (value: unknown) => boolean>> = {
  string: (value) => typeof value === "string",
  number: (value) => typeof value === "number",
  boolean: (value) => typeof value === "boolean",
  object: isJsonObject,
  "list of objects": (value) => Array.isArray(value) && value.every(isJsonObject),
  "list of strings": (value) => Array.isArray(value) && value.every(checks.string),
};

export function optionalField<Type extends keyof FieldTypes>(
  object: JsonObject,
  name: string,
  type: Type,
): FieldTypes[Type] | undefined {
  const value = object[name] ?? undefined;
  if (value === undefined || checks[type](value)) return value as FieldTypes[Type] | undefined;
  // The value itself may be a secret.
  const found = typeof value === "object" ? "" : `, not a ${typeof value}`;
  throw new ProtocolError(`"${name}" must be a JSON ${type}${found}`);
}

export function requiredField<Type extends keyof FieldTypes>(
  object: JsonObject,
  name: string,
  type: Type,
): FieldTypes[Type] {
  return optionalField(object, name, type) ?? missing(name);
}

export function missing(name: string): never {
  throw new ProtocolError(`"${name}" is missing`);
}
