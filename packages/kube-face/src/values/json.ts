/** JSON values. Numbers that a double cannot hold exactly keep their source text. */

/**
 * The result of `JSON.rawJSON`. It is not `RawJSON`, because users compile these declarations with
 * a `lib` of their own.
 */
interface ExactNumber {
  readonly rawJSON: string;
}

export type Json = string | number | boolean | null | ExactNumber | readonly Json[] | JsonObject;

export interface JsonObject {
  [key: string]: Json | undefined;
}

/**
 * Matches a number that may lose precision or change its notation when it is parsed as a double. It
 * must stand where a value can start, so that the digits of a uid or a hash do not select the slow
 * parser.
 */
const longNumber = /(?:^|[\s:,[])-?(?:\d{16}|\d+\.\d{15}|[\d.]+[eE]|[\d.]{17})/;

/** @throws SyntaxError */
export function parseJson(text: string): Json {
  if (!longNumber.test(text)) return JSON.parse(text) as Json;
  return JSON.parse(text, (_, value: Json, { source }) =>
    typeof value === "number" && source !== undefined && String(value) !== source
      ? JSON.rawJSON(source)
      : value,
  ) as Json;
}

export function isObject(value: unknown): value is JsonObject {
  return (
    typeof value === "object" && value !== null && !Array.isArray(value) && !JSON.isRawJSON(value)
  );
}

export function isList(value: unknown): value is readonly Json[] {
  return Array.isArray(value);
}

/** Deep equality. The order of an object's fields does not matter. */
export function isSame(a: Json | undefined, b: Json | undefined): boolean {
  if (a === b) return true;
  if (isList(a)) {
    return isList(b) && a.length === b.length && a.every((item, index) => isSame(item, b[index]));
  }
  if (isObject(a)) {
    if (!isObject(b)) return false;
    const keys = Object.keys(a);
    return (
      keys.length === Object.keys(b).length &&
      keys.every((key) => Object.hasOwn(b, key) && isSame(a[key], b[key]))
    );
  }
  return JSON.isRawJSON(a) && JSON.isRawJSON(b) && a.rawJSON === b.rawJSON;
}

/** JSON with sorted keys. Equal values give equal strings, so the result can be a Map key. */
export function canonicalJson(value: Json | undefined): string {
  if (isList(value)) return `[${value.map(canonicalJson).join(",")}]`;
  if (!isObject(value)) return JSON.stringify(value ?? null);
  const fields = Object.keys(value)
    .filter((key) => value[key] !== undefined)
    .sort()
    .map((key) => `${JSON.stringify(key)}:${canonicalJson(value[key])}`);
  return `{${fields.join(",")}}`;
}

/** Returns a string unchanged, any other value as JSON, and `""` for undefined. */
export function plainText(value: Json | undefined): string {
  if (value === undefined) return "";
  return typeof value === "string" ? value : JSON.stringify(value);
}

/** Returns a copy without the named fields. */
export function omit(object: JsonObject, ...names: readonly string[]): JsonObject {
  const rest: JsonObject = {};
  for (const name of Object.keys(object)) {
    if (!names.includes(name)) setField(rest, name, object[name]);
  }
  return rest;
}

/**
 * Requests cannot have a field named `__proto__`, but a manifest that was written to the store
 * directly can.
 */
function setField(object: JsonObject, name: string, value: Json | undefined): void {
  if (name !== "__proto__") object[name] = value;
  else
    Object.defineProperty(object, name, {
      value,
      enumerable: true,
      writable: true,
      configurable: true,
    });
}

/** Returns a copy with only the named fields. */
export function pick(object: JsonObject, ...names: readonly string[]): JsonObject {
  const picked: JsonObject = {};
  for (const name of names) {
    if (Object.hasOwn(object, name) && object[name] !== undefined) picked[name] = object[name];
  }
  return picked;
}

/** Returns a copy with each value mapped. A field is dropped if `map` returns undefined. */
export function mapValues(
  object: JsonObject,
  map: (value: Json, name: string) => Json | undefined,
): JsonObject {
  const result: JsonObject = {};
  for (const name of Object.keys(object)) {
    const value = object[name];
    const mapped = value === undefined ? undefined : map(value, name);
    if (mapped !== undefined) setField(result, name, mapped);
  }
  return result;
}

/**
 * Returns a copy of a Kubernetes object with these fields set in its metadata. An undefined value
 * removes the field.
 */
export function withMetadata(object: JsonObject, fields: JsonObject): JsonObject {
  const { metadata } = object;
  // `delete` would turn the copy into a hash table, which makes every later use of it slower.
  const removed = Object.keys(fields).filter((name) => fields[name] === undefined);
  const merged = omit(isObject(metadata) ? metadata : {}, ...removed);
  for (const name of Object.keys(fields)) {
    if (fields[name] !== undefined) setField(merged, name, fields[name]);
  }
  return { ...object, metadata: merged };
}

/** `string`, `number`, `boolean`, `array`, `object` or `null` */
export function jsonTypeOf(value: Json): string {
  if (value === null) return "null";
  if (isList(value)) return "array";
  return JSON.isRawJSON(value) ? "number" : typeof value;
}
