/** A comparison that overlooks a difference lets a wrong backend pass. */

import { AssertionError } from "node:assert";
import { defaultCapabilities, type Revision } from "@engenho/sdk";
import { expect, test } from "vitest";
import { assertEqual } from "../src/checks/assertions.ts";
import { assertKept } from "../src/checks/kept-fields.ts";

test.for<[unknown, unknown]>([
  [Uint8Array.of(1, 2), Uint8Array.of(1, 3)],
  [Uint8Array.of(1), Uint8Array.of(1, 2)],
  [Uint8Array.of(1), { 0: 1 }],
  [new Map([["a", 1]]), new Map([["a", 2]])],
  [[], {}],
])("%o equals its copy, but not %o", ([value, other]) => {
  expect(() => assertEqual(value, structuredClone(value), "it")).not.toThrow();
  expect(() => assertEqual(value, other, "it")).toThrow(AssertionError);
});

const bodyWith = (spec: string): Uint8Array => new TextEncoder().encode(`{"spec":${spec}}`);

function compare(applied: string, read: string): void {
  const ref = { kind: "Job", name: "a" };
  assertKept(
    { ...defaultCapabilities, fidelity: "semantic" },
    { format: "json", body: bodyWith(applied) },
    { ref, format: "json", body: bodyWith(read), revision: "1" as Revision },
    "it",
  );
}

test.for([
  { applied: '{"a":1}', kept: '{"b":2,"a":1}', lost: "null" },
  { applied: "[1,2]", kept: "[1, 2]", lost: "[2,1]" },
  { applied: "[1]", kept: "[ 1 ]", lost: "[1,2]" },
  { applied: '[{"a":1}]', kept: '[{"a":1,"b":2}]', lost: '[{"b":2}]' },
  { applied: "1.50", kept: "1.500", lost: "1.60" },
])(
  "with semantic fidelity, $applied may become $kept, but not $lost",
  ({ applied, kept, lost }) => {
    expect(() => compare(applied, kept)).not.toThrow();
    expect(() => compare(applied, lost)).toThrow(AssertionError);
  },
);
