/** JSON as the face handles it: numbers that JavaScript cannot hold keep the text they were written in. */

/** What `JSON.rawJSON` makes; `JSON.stringify` writes its text as it is. */
interface ExactNumber {
  readonly rawJSON: string;
}

export type Json = string | number | boolean | null | ExactNumber | readonly Json[] | JsonObject;

export interface JsonObject {
  [key: string]: Json | undefined;
}

/** Of the language since 2025; TypeScript's libraries do not have it yet. */
const exact = JSON as unknown as {
  parse(
    text: string,
    reviver: (key: string, value: Json, context: { readonly source?: string }) => Json,
  ): Json;
  rawJSON(text: string): ExactNumber;
  isRawJSON(value: unknown): value is ExactNumber;
};

/** A number with so many digits that it may be another one once it is read. */
const longNumber = /\d{16}|\d[eE]|\.\d{15}/;

/** @throws SyntaxError */
export function parseJson(text: string): Json {
  if (!longNumber.test(text)) return JSON.parse(text) as Json;
  return exact.parse(text, (_, value, { source }) =>
    typeof value === "number" && source !== undefined && String(value) !== source
      ? exact.rawJSON(source)
      : value,
  );
}

export function isObject(value: unknown): value is JsonObject {
  return (
    typeof value === "object" && value !== null && !Array.isArray(value) && !exact.isRawJSON(value)
  );
}

export function isList(value: unknown): value is readonly Json[] {
  return Array.isArray(value);
}

/** Whether both say the same; the order of an object's fields says nothing. */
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
  return exact.isRawJSON(a) && exact.isRawJSON(b) && a.rawJSON === b.rawJSON;
}

/** A value in a line of text: a string as it is, anything else as JSON; empty where there is none. */
export function plainText(value: Json | undefined): string {
  if (value === undefined) return "";
  return typeof value === "string" ? value : JSON.stringify(value);
}

/** A copy without these fields. */
export function omit(object: JsonObject, ...names: readonly string[]): JsonObject {
  return Object.fromEntries(Object.entries(object).filter(([name]) => !names.includes(name)));
}

/** A copy with each value replaced. */
export function mapValues(
  object: JsonObject,
  map: (value: Json, name: string) => Json,
): JsonObject {
  return Object.fromEntries(
    Object.entries(object).flatMap(([name, value]) =>
      value === undefined ? [] : [[name, map(value, name)]],
    ),
  );
}

/** `string`, `number`, `boolean`, `array`, `object` or `null` */
export function jsonTypeOf(value: Json): string {
  if (value === null) return "null";
  if (isList(value)) return "array";
  return exact.isRawJSON(value) ? "number" : typeof value;
}
