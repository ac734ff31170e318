/** Conditions describe themselves, for `explain` and `--verbose`. */

import { defaultCapabilities } from "@engenho/sdk";
import { expect, test } from "vitest";
import {
  allOf,
  anyOf,
  applicability,
  whyNotApplicable,
} from "../src/requirements/applicability.ts";
import { declares, hasHook, isDurable, supportsWatch } from "../src/requirements/conditions.ts";
import { requirements } from "../src/requirements/index.ts";
import { fakeSubject, requirement } from "./support/fake-backend.ts";

const appliesTo = allOf(
  supportsWatch,
  allOf(anyOf(isDurable, hasHook("reopen")), declares("resume", false)),
);
const conditional = requirement("T-1", () => {}, { appliesTo });
const subject = fakeSubject();

test("a condition is described by its parts", () => {
  expect(applicability(conditional)).toBe(
    "where `verbs` has `watch`, and either `durability` is not `none` or the subject has `reopen`, and `resume` is `false`",
  );
  expect(applicability(requirement("T-2", () => {}))).toBe("to every backend");
});

test("the reason why a requirement does not apply is its first unmet condition", () => {
  const durable = { ...defaultCapabilities, durability: "process", resume: true } as const;
  expect(appliesTo(durable, subject)).toBe(false);
  expect(whyNotApplicable(conditional, durable, subject)).toBe(
    "it applies only where `resume` is `false`",
  );

  const fitting = { ...durable, resume: false };
  expect(appliesTo(fitting, subject)).toBe(true);
  expect(whyNotApplicable(conditional, fitting, subject)).toBeUndefined();
});

test("a plain function still works as appliesTo", () => {
  const plain = requirement("T-1", () => {}, { appliesTo: () => false });
  expect(whyNotApplicable(plain, defaultCapabilities, subject)).toContain("`appliesTo`");
});

test("every condition of the suite has a description", () => {
  const undescribed = requirements.filter((each) => applicability(each).includes("`appliesTo`"));
  expect(undescribed.map(({ id }) => id)).toEqual([]);
});
