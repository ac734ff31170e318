/** The test histories are strong enough to expose every buggy version of the checker. */

import { describe, expect, test } from "vitest";
import type { Operation } from "../../src/checks/linearizability/operation.ts";
import {
  type Checker,
  checkerMutants,
  correctChecker,
} from "../support/linearizability/checker-mutants.ts";
import { illegalHistories, legalHistories } from "../support/linearizability/examples.ts";

/** Each history alone, and combined with a legal history of another resource. */
const legal = withAnother(legalHistories.map(([, ...history]) => history));
const illegal = withAnother(illegalHistories.map(([, ...history]) => history));

function withAnother(
  histories: readonly (readonly Operation[])[],
): readonly (readonly Operation[])[] {
  const another = (legalHistories[1]?.slice(1) ?? []) as Operation[];
  const besides = another.map((each) => ({ ...each, resource: "another" }));
  return [...histories, ...histories.map((history) => [...besides, ...history])];
}

const wrong = (check: Checker): { readonly legal: number; readonly illegal: number } => ({
  legal: legal.filter((history) => check(history) !== "ok").length,
  illegal: illegal.filter((history) => check(history) !== "illegal").length,
});

test("the real checker gives the right verdict on all of them", () => {
  expect(wrong(correctChecker)).toEqual({ legal: 0, illegal: 0 });
});

describe("a checker that", () => {
  test.each(checkerMutants)("$title is found", ({ check, isWrongAbout }) => {
    expect(wrong(check)[isWrongAbout]).toBeGreaterThan(0);
  });
});
