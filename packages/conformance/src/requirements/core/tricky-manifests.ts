/** One manifest in JSON and in YAML, full of values that careless translations lose. */

import { type FormatAdapter, k8sJson, type ManifestValue, type ResourceRef } from "@engenho/sdk";
import { assertEqual } from "../../checks/assertions.ts";

/** The reference of both manifests. */
export const trickyReference: ResourceRef = {
  kind: "ConfigMap",
  name: "tricky",
  namespace: "default",
};

export const trickyJson: string = `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"tricky","namespace":"default"},"zeta":1,"alpha":2,
"big":9007199254740993,"huge":18446744073709551615,"long":0.30000000000000004,"small":1e-7,"negative":-0.5,
"yes":"yes","on":"on","octal":"0o17","date":"2026-11-21","null":"null","number":"1e3","empty":"","space":" a ","lines":"a\\nb\\n\\nc",
"crlf":"a\\r\\nb","unicode":"\\u00fc \\ud83d\\ude00","__proto__":{"polluted":true},"a/b: c":"#","list":[null,true,[],{}]}`;

export const trickyYaml: string = `apiVersion: v1
kind: ConfigMap
metadata: {name: tricky, namespace: default}
zeta: 1
alpha: 2
big: 9007199254740993 # above 2^53
huge: 18446744073709551615
long: 0.30000000000000004
small: 1e-7
negative: -0.5
"yes": "yes"
"on": "on"
octal: "0o17"
date: 2026-11-21
"null": "null"
number: "1e3"
empty: ""
space: " a "
lines: |-
  a
  b

  c
crlf: "a\\r\\nb"
unicode: ü 😀
__proto__: &shared {polluted: true}
"a/b: c": "#"
list: [~, true, [], {}]
`;

/**
 * Fails unless the body has the tricky manifest's value, with every digit and the key order
 * preserved.
 */
export function assertTrickyValue(adapter: FormatAdapter, body: Uint8Array, what: string): void {
  const expected = new TextEncoder().encode(trickyJson);
  assertSameValue([adapter, body], [k8sJson, expected], what);
}

/** A body and the adapter that parses it. */
type Readable = readonly [adapter: FormatAdapter, body: Uint8Array];

/** Fails unless two bodies have the same value, with every digit and the key order preserved. */
export function assertSameValue(
  [adapter, body]: Readable,
  [other, expected]: Readable,
  what: string,
): void {
  assertEqual(plain(adapter.parse?.(body) ?? null), plain(other.parse?.(expected) ?? null), what);
}

/**
 * Strings that a careless translation turns into numbers, booleans or null. They use only
 * characters that any system accepts.
 */
export const misleadingTexts: readonly string[] = [
  "007",
  "0400",
  "0x1F",
  "0o17",
  "1e3",
  "1_000",
  "9007199254740993",
  "true",
  "False",
  "yes",
  "on",
  "n",
  "null",
  "NaN",
];

/**
 * Converts mappings to lists of pairs, so that comparing two values also compares their key order.
 */
function plain(value: ManifestValue): unknown {
  if (value instanceof Map)
    return [...value].map(([key, part]) => [key, plain(part as ManifestValue)]);
  if (Array.isArray(value)) return value.map((part: ManifestValue) => plain(part));
  return value;
}
