/** Decodes the protobuf that Go's typed clients send into the equivalent JSON. */

import { protobuf } from "@engenho/sdk/internal";
import { type Json, type JsonObject, parseJson } from "../values/json.ts";
import { checkKey } from "../values/limits.ts";
import { numberAt, textAt } from "../values/read.ts";
import { type Field, fieldsOf } from "./schema.ts";

const decoder = new TextDecoder("utf-8", { fatal: true });
const magic = "k8s\0";
/** Bounds the recursion for types that contain themselves. */
const maxDepth = 64;

/** @throws Error If the bytes are malformed. The message quotes none of them. */
export function readProtobuf(bytes: Uint8Array): JsonObject {
  const envelope = readEnvelope(bytes);
  const typeMeta = new Map(readWire(bytesOf(envelope.get(1))));
  const apiVersion = decoder.decode(bytesOf(typeMeta.get(1)));
  const kind = decoder.decode(bytesOf(typeMeta.get(2)));
  const [version = "", group = "core"] = apiVersion.split("/").toReversed();
  const type =
    kind === "DeleteOptions" ? "meta.DeleteOptions" : `${group.split(".")[0]}.${version}.${kind}`;
  return { apiVersion, kind, ...readObject(bytesOf(envelope.get(2)), type, 0) };
}

/**
 * Decodes only `metadata`, which is the first field of every kind, also of an unknown one.
 *
 * @throws Error If the bytes are malformed.
 */
export function readProtobufMetadata(bytes: Uint8Array): JsonObject {
  const object = new Map(readWire(bytesOf(readEnvelope(bytes).get(2))));
  return readObject(bytesOf(object.get(1)), "meta.ObjectMeta", 0);
}

type WireValue = bigint | Uint8Array;

function readEnvelope(bytes: Uint8Array): ReadonlyMap<number, WireValue> {
  if (Buffer.from(bytes.subarray(0, 4)).toString("latin1") !== magic) {
    throw new Error("the Kubernetes protobuf prefix is missing");
  }
  return new Map(readWire(bytes.subarray(4)));
}

function bytesOf(value: WireValue | undefined): Uint8Array {
  return value instanceof Uint8Array ? value : new Uint8Array();
}

/** Yields each field of a message: its number, and its varint or bytes. */
function* readWire(bytes: Uint8Array): Generator<[number, WireValue]> {
  const reader = new protobuf.Reader(bytes);
  while (reader.at < reader.end) {
    const tag = reader.number();
    const wireType = tag & 7;
    if (wireType === protobuf.wireTypes.varint) {
      yield [tag >> 3, reader.bigint()];
      continue;
    }
    let start = reader.at;
    if (wireType === protobuf.wireTypes.delimited) start = reader.delimited();
    else reader.skip(wireType);
    yield [tag >> 3, bytes.subarray(start, reader.at)];
  }
}

function readObject(bytes: Uint8Array, type: string, depth: number): JsonObject {
  const fields = fieldsOf(type);
  if (fields === undefined) throw new Error(`protobuf is not supported for ${type}; send JSON`);
  if (depth > maxDepth) throw new Error("the protobuf message is nested too deeply");
  const object: JsonObject = {};
  for (const [number, wire] of readWire(bytes)) {
    const field = fields.find((one) => one.number === number);
    // Skip unknown fields, which a newer client may send.
    if (field !== undefined) addField(object, field, wire, depth);
  }
  return object;
}

function addField(object: JsonObject, field: Field, wire: WireValue, depth: number): void {
  const { name, holds } = field;
  if (holds === "map") {
    const entry = new Map(readWire(bytesOf(wire)));
    const key = decoder.decode(bytesOf(entry.get(1)));
    const value = readItem(entry.get(2) ?? new Uint8Array(), field, depth);
    checkKey(key);
    const map = (object[name] ??= {}) as JsonObject;
    if (value !== undefined) map[key] = value;
    return;
  }
  const value = readItem(wire, field, depth);
  if (value === undefined) return;
  if (holds === "list") {
    const list = (object[name] ??= []) as Json[];
    list.push(value);
  } else if (name === "") Object.assign(object, value);
  // Go sends the zero value of a non-pointer field even if it was never set.
  else if (field.isPointer || !isEmpty(value)) object[name] = value;
}

/** A value that can have two forms is a message with one field for each. */
function readItem(wire: WireValue, { type, alternative }: Field, depth: number): Json | undefined {
  if (alternative === undefined) return readValue(wire, type, depth);
  const parts = [...readWire(bytesOf(wire))];
  const read = (number: number, as: string): readonly Json[] =>
    parts.filter(([one]) => one === number).map(([, part]) => readValue(part, as, depth) ?? null);
  if (alternative === "bool") return read(2, type)[0] ?? read(1, "bool")[0];
  return read(1, type)[0] ?? read(2, alternative.slice(1, -1));
}

function isEmpty(value: Json): boolean {
  if (typeof value === "object" && value !== null) return Object.keys(value).length === 0;
  return value === "" || value === 0 || value === false;
}

/** The field names, by number, of the types that are a single value in JSON. */
const messages: Readonly<Record<string, readonly string[]>> = {
  quantity: ["string"],
  intOrString: ["type", "intVal", "strVal"],
  time: ["seconds", "nanos"],
  microTime: ["seconds", "nanos"],
};

function readValue(wire: WireValue, type: string, depth: number): Json | undefined {
  if (typeof wire === "bigint") return type === "bool" ? wire !== 0n : parseJson(String(wire));
  switch (type) {
    case "string":
      return decoder.decode(wire);
    case "bytes":
      return Buffer.from(wire).toString("base64");
    case "double":
      return Buffer.from(wire).readDoubleLE();
    case "raw":
    case "fieldsV1": {
      const raw = bytesOf(new Map(readWire(wire)).get(1));
      return raw.length === 0 ? undefined : parseJson(decoder.decode(raw));
    }
    default:
      return type in messages ? readSpecial(wire, type) : readObject(wire, type, depth + 1);
  }
}

function readSpecial(wire: Uint8Array, type: string): Json | undefined {
  const parts: JsonObject = {};
  for (const [number, value] of readWire(wire)) {
    const name = messages[type]?.[number - 1] ?? "unknown";
    parts[name] = typeof value === "bigint" ? Number(value) : decoder.decode(value);
  }
  if (type === "quantity") return textAt(parts, "string") ?? "0";
  if (type === "intOrString") {
    return numberAt(parts, "type") === 0
      ? numberAt(parts, "intVal")
      : (textAt(parts, "strVal") ?? "");
  }
  if (parts["seconds"] === undefined) return undefined;
  const time = new Date(numberAt(parts, "seconds") * 1_000).toISOString().slice(0, 19);
  const micros = Math.trunc(numberAt(parts, "nanos") / 1_000);
  return type === "time" ? `${time}Z` : `${time}.${String(micros).padStart(6, "0")}Z`;
}
