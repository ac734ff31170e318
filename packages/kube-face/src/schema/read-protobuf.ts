/** Reads objects in protobuf, which typed clients in Go send, into what JSON would have said. */

import { type Json, type JsonObject, parseJson } from "../values/json.ts";
import { numberAt, textAt } from "../values/read.ts";
import { type Field, fieldsOf } from "./schema.ts";

const decoder = new TextDecoder("utf-8", { fatal: true });
const magic = "k8s\0";
/** Types within types of a schema that refers to itself, or of an attacker. */
const maxDepth = 64;

/** @throws Error With what is wrong, without a value. */
export function readProtobuf(bytes: Uint8Array): JsonObject {
  if (Buffer.from(bytes.subarray(0, 4)).toString("latin1") !== magic) {
    throw new Error("this is no protobuf of Kubernetes");
  }
  const envelope = new Map(readWire(bytes.subarray(4)));
  const typeMeta = new Map(readWire(bytesOf(envelope.get(1))));
  const apiVersion = decoder.decode(bytesOf(typeMeta.get(1)));
  const kind = decoder.decode(bytesOf(typeMeta.get(2)));
  const [version = "", group = "core"] = apiVersion.split("/").toReversed();
  const type =
    kind === "DeleteOptions" ? "meta.DeleteOptions" : `${group.split(".")[0]}.${version}.${kind}`;
  return { apiVersion, kind, ...readObject(bytesOf(envelope.get(2)), type, 0) };
}

type WireValue = bigint | Uint8Array;

function bytesOf(value: WireValue | undefined): Uint8Array {
  return value instanceof Uint8Array ? value : new Uint8Array();
}

/** The fields of a message: their numbers, and a number or bytes. */
function* readWire(bytes: Uint8Array): Generator<[number, WireValue]> {
  let offset = 0;
  const readNumber = (): bigint => {
    let number = 0n;
    for (let shift = 0n; shift < 70n; shift += 7n) {
      const byte = bytes[offset++];
      if (byte === undefined) break;
      number |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return BigInt.asIntN(64, number);
    }
    throw new Error("the protobuf ends early");
  };
  while (offset < bytes.length) {
    const tag = Number(readNumber());
    const wireType = tag & 7;
    if (wireType === 0) {
      yield [tag >> 3, readNumber()];
      continue;
    }
    const length = wireType === 2 ? Number(readNumber()) : { 1: 8, 5: 4 }[wireType];
    if (length === undefined || length < 0 || offset + length > bytes.length) {
      throw new Error("the protobuf ends early");
    }
    yield [tag >> 3, bytes.subarray(offset, (offset += length))];
  }
}

function readObject(bytes: Uint8Array, type: string, depth: number): JsonObject {
  const fields = fieldsOf(type);
  if (fields === undefined) throw new Error(`protobuf of ${type} is not known: send JSON`);
  if (depth > maxDepth) throw new Error("the protobuf has too many levels");
  const object: JsonObject = {};
  for (const [number, wire] of readWire(bytes)) {
    const field = fields.find((one) => one.number === number);
    // A newer client knows more.
    if (field !== undefined) addField(object, field, wire, depth);
  }
  return object;
}

function addField(object: JsonObject, field: Field, wire: WireValue, depth: number): void {
  const { name, type, holds } = field;
  if (holds === "map") {
    const entry = new Map(readWire(bytesOf(wire)));
    const key = decoder.decode(bytesOf(entry.get(1)));
    const value = readValue(entry.get(2) ?? new Uint8Array(), type, depth);
    if (value !== undefined) {
      object[name] = { ...(object[name] as JsonObject | undefined), [key]: value };
    }
    return;
  }
  const value = readValue(wire, type, depth);
  if (value === undefined) return;
  if (holds === "list") object[name] = [...((object[name] as Json[] | undefined) ?? []), value];
  else if (name === "") Object.assign(object, value);
  // What is no pointer in Go is sent even where it was not set.
  else if (field.isPointer || !isEmpty(value)) object[name] = value;
}

function isEmpty(value: Json): boolean {
  if (typeof value === "object" && value !== null) return Object.keys(value).length === 0;
  return value === "" || value === 0 || value === false;
}

/** Types whose message is not what JSON says. */
const messages: Readonly<Record<string, string>> = {
  quantity: "1:string:string",
  intOrString: "1:type:int64 2:intVal:int32 3:strVal:string",
  time: "1:seconds:int64 2:nanos:int32",
  microTime: "1:seconds:int64 2:nanos:int32",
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
    const [, name = ""] = messages[type]?.split(" ")[number - 1]?.split(":") ?? [];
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
