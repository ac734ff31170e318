/** Converts entries, references and positions to and from their JSON form. */

import type {
  DamagedEntry,
  LoadedEntry,
  Position,
  StoreChange,
  StoredEntry,
  Written,
} from "../backend/index.ts";
import type { ResourceRef, Revision } from "../contract/index.ts";
import { missing, optionalField, requiredField } from "./fields.ts";
import type { JsonObject } from "./message-reader.ts";
import { ProtocolError } from "./protocol-error.ts";

/** An empty namespace stands for none, which suits SQL keys and Go's zero value. */
export function encodeReference({ kind, namespace = "", name }: ResourceRef): JsonObject {
  return { kind, namespace, name };
}

export function encodeEntry({ ref, revision, envelope }: StoredEntry): JsonObject {
  const bytes = Buffer.from(envelope.buffer, envelope.byteOffset, envelope.byteLength);
  return { ...encodeReference(ref), revision, envelope: bytes.toString("base64") };
}

function decodeReference(object: JsonObject): ResourceRef {
  const kind = requiredField(object, "kind", "string");
  const name = requiredField(object, "name", "string");
  const namespace = optionalField(object, "namespace", "string");
  return namespace ? { kind, name, namespace } : { kind, name };
}

export function decodeEntry(object: JsonObject): LoadedEntry {
  return {
    ref: decodeReference(object),
    envelope: decodeBase64(requiredField(object, "envelope", "string")),
    revision: decodeRevision(object),
  };
}

export function decodeChange(object: JsonObject): StoreChange {
  if (optionalField(object, "envelope", "string") === undefined) {
    return { type: "remove", ref: decodeReference(object) };
  }
  const { revision = missing("revision"), ...entry } = decodeEntry(object);
  return { type: "put", entry: { ...entry, revision } };
}

export function decodeDamage(object: JsonObject): DamagedEntry {
  const namespace = optionalField(object, "namespace", "string");
  return {
    where: requiredField(object, "where", "string"),
    reason: requiredField(object, "reason", "string"),
    known: {
      kind: optionalField(object, "kind", "string"),
      name: optionalField(object, "name", "string"),
      namespace: namespace === "" ? null : namespace,
    },
  };
}

export function decodeWritten(result: JsonObject): Written {
  const position = decodePosition(result, "position");
  const revision = decodeRevision(result);
  const replaced = optionalField(result, "replaced", "boolean");
  return {
    previous: decodePosition(result, "previous"),
    ...(position !== undefined && { position }),
    ...(revision !== undefined && { revision }),
    ...(replaced !== undefined && { replaced }),
  };
}

/** Positions are strings, because JSON numbers do not hold 64 bits exactly. */
export function decodePosition(object: JsonObject, name: string): Position | undefined {
  const text = object[name] ?? undefined;
  if (text === undefined) return undefined;
  if (typeof text === "string" && /^\d{1,40}$/.test(text)) return BigInt(text);
  throw new ProtocolError(`"${name}" must be a string of decimal digits, such as "42"`);
}

function decodeRevision(object: JsonObject): Revision | undefined {
  return (optionalField(object, "revision", "string") || undefined) as Revision | undefined;
}

/**
 * Node's decoder skips invalid characters, which would turn a bug in the program into silent
 * corruption.
 */
function decodeBase64(text: string): Uint8Array {
  const bytes = Buffer.from(text, "base64");
  if (bytes.toString("base64") === text) return new Uint8Array(bytes);
  throw new ProtocolError(
    '"envelope" is not valid base64: use the standard alphabet, with padding and without line breaks',
  );
}
