/** Which revisions an indeterminate write can still replace. */

import { expect, test } from "vitest";
import { LateWrites } from "../../../src/backend/writes/late-writes.ts";
import type { Revision } from "../../../src/contract/index.ts";

const [ref, other] = [
  { kind: "ConfigMap", name: "one" },
  { kind: "ConfigMap", name: "other" },
];
const [old, young] = ["1" as Revision, "2" as Revision];

test("a write that expected a revision may land over that one", () => {
  const late = new LateWrites();
  late.add(ref, old);
  expect(late.mayReplace(ref, old)).toBe(true);
  expect(late.mayReplace(ref, young)).toBe(false);
  expect(late.mayReplace(other, old)).toBe(false);
});

test("an unconditional write may land over any revision", () => {
  const late = new LateWrites();
  late.add(ref, undefined);
  expect(late.mayReplace(ref, old)).toBe(true);
  expect(late.mayReplace(ref, young)).toBe(true);
});

test("a create-only write cannot replace an existing revision", () => {
  const late = new LateWrites();
  late.add(ref, "absent");
  expect(late.mayReplace(ref, old)).toBe(false);
});

test("a completed write clears all earlier ones", () => {
  const late = new LateWrites();
  for (const expected of [old, undefined]) late.add(ref, expected);
  late.forget(ref);
  expect(late.mayReplace(ref, old)).toBe(false);
});
