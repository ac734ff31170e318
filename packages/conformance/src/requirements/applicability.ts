/** Conditions for `appliesTo` that carry their own description, for `explain` and `--verbose`. */

import type { Capabilities } from "@engenho/sdk";
import { type Hook, withHookCause } from "../subject/missing-hook.ts";
import type { Subject } from "../subject/subject.ts";
import type { Requirement } from "./requirement.ts";

/** The type of `appliesTo`. */
export type AppliesTo = (capabilities: Capabilities, subject: Subject) => boolean;

/** An `appliesTo` function with a description. */
export type Condition = AppliesTo & {
  /** A clause to follow "where", such as "`verbs` has `watch`". */
  readonly text: string;
  /** For `allOf`, the conditions that must all hold. */
  readonly parts?: readonly Condition[];
  /** The hook that a subject lacks if this does not hold. */
  readonly hook?: Hook;
};

/** Describes a test. */
export function condition(text: string, test: AppliesTo): Condition {
  const holds: AppliesTo = (capabilities, subject) => test(capabilities, subject);
  return Object.assign(holds, { text });
}

/** Describes a test of whether the subject has a hook. */
export function hookCondition(hook: Hook, text: string, test: AppliesTo): Condition {
  return Object.assign(condition(text, test), { hook });
}

/** Holds if every condition does. They are tested in order. */
export function allOf(...conditions: readonly Condition[]): Condition {
  const parts = [...new Set(conditions.flatMap((each) => each.parts ?? [each]))];
  const holds: AppliesTo = (...setup) => parts.every((part) => part(...setup));
  return Object.assign(holds, { text: parts.map(({ text }) => text).join(", and "), parts });
}

/** Holds if at least one condition does. */
export function anyOf(...conditions: readonly Condition[]): Condition {
  const text = `either ${conditions.map((each) => each.text).join(" or ")}`;
  return condition(text, (...setup) => conditions.some((each) => each(...setup)));
}

/** A clause to follow "applies": "to every backend" or "where `verbs` has `watch`". */
export function applicability({ appliesTo }: Requirement): string {
  return appliesTo === undefined ? "to every backend" : `where ${described(appliesTo).text}`;
}

/** Why a requirement does not apply: the first condition that fails. Undefined if it applies. */
export function whyNotApplicable(
  { appliesTo }: Requirement,
  capabilities: Capabilities,
  subject: Subject,
): string | undefined {
  const parts = appliesTo === undefined ? [] : (allOf(described(appliesTo)).parts ?? []);
  const unmet = parts.find((part) => !part(capabilities, subject));
  if (unmet === undefined) return undefined;
  const reason = `it applies only where ${unmet.text}`;
  return unmet.hook === undefined ? reason : withHookCause(reason, unmet.hook, subject);
}

/** Other suites may use plain functions. */
function described(appliesTo: AppliesTo): Condition {
  if ("text" in appliesTo) return appliesTo as Condition;
  return condition("its `appliesTo` function returns true", appliesTo);
}
