/** Two kinds of accepted failure that say too little to cover another. */

import { expect, test } from "vitest";
import type { Failure } from "../src/verdict/causes.ts";
import { covers } from "../src/verdict/known-failures.ts";

function failure(id: string, parts: Partial<Failure> = {}): Failure {
  return { id, level: "MUST", failureKind: "assertion", ...parts };
}

test.for([
  { level: "MUST", isCovered: true },
  { level: "SHOULD", isCovered: false },
] as const)("a known $level covers a MUST with its cause: $isCovered", ({ level, isCovered }) => {
  const other = failure("T-2", { origin: "put" });
  const failures = [failure("T-1", { origin: "put", level }), other];
  expect(covers("T-1", other, { failures, suite: [] })).toBe(isCovered);
});

test.for([
  { stage: "its check", parts: {}, isCovered: true },
  { stage: "its set-up", parts: { inSetUp: true }, isCovered: false },
] as const)(
  "a failure in $stage covers those that rely on it: $isCovered",
  ({ parts, isCovered }) => {
    const other = failure("T-2");
    const failures = [failure("T-1", { violates: "T-9", ...parts }), other];
    const suite = [{ id: "T-2", reliesOn: ["T-1"] }];
    expect(covers("T-1", other, { failures, suite })).toBe(isCovered);
  },
);
