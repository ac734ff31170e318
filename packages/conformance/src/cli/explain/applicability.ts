/** Describes which backends a requirement applies to, by probing its `appliesTo` function. */

import type { Requirement } from "../../requirements/requirement.ts";
import { ableSetup, type Change, changes, kindChanges, type Setup } from "./claim-changes.ts";

/**
 * Returns a clause to follow "applies", such as "to every backend" or "where `verbs` has `watch`".
 *
 * It starts from a backend that supports everything, removes up to three capabilities or hooks at a time, and observes
 * whether the requirement still applies.
 */
export function applicability(requirement: Requirement): string {
  const found = whereItApplies(requirement);
  const [first] = found;
  if (first === undefined) return "to no possible backend";
  // Equally small sets of changes that make it apply are alternatives.
  const touched = new Set(found.flat().map(({ claim }) => claim));
  const own =
    first.length === 0 ? [] : [or(found.map((made) => and(made.map(({ says }) => says))))];
  const others = conditions(requirement, changed(ableSetup, first), (claim) => !touched.has(claim));
  const clauses = [...own, ...others];
  return clauses.length === 0 ? "to every backend" : `where ${and(clauses)}`;
}

/** The smallest sets of changes to the full-featured setup that make the requirement apply. */
function whereItApplies(requirement: Requirement): readonly (readonly Change[])[] {
  if (applies(requirement, ableSetup)) return [[]];
  for (const [from, size] of [
    [changes, 1],
    [changes, 2],
    [kindChanges, 1],
  ] as const) {
    const ways = combinations(from, size).filter((made) =>
      applies(requirement, changed(ableSetup, made)),
    );
    if (ways.length > 0) return ways;
  }
  return [];
}

/** The conditions under which it keeps applying to this setup, one clause each. */
function conditions(
  requirement: Requirement,
  setup: Setup,
  isOpen: (claim: string) => boolean,
): readonly string[] {
  const open = changes.filter(({ claim }) => isOpen(claim));
  const breaks = (made: readonly Change[]): boolean => !applies(requirement, changed(setup, made));
  const breaking = open.filter((change) => breaks([change]));
  const needed = new Set(breaking.map(({ claim }) => claim));
  const texts = [...needed].map((claim) => {
    const broken = breaking.filter((change) => change.claim === claim);
    // Other changes that compensate, as in "either `kinds` is `any` or the subject has `manifest`".
    const others = open.filter(
      (change) =>
        change.claim !== claim &&
        !breaking.includes(change) &&
        broken.every((each) => !breaks([each, change])),
    );
    const left = valuesLeft(open, breaking, claim);
    return others.length === 0 ? left : `either ${or([left, ...others.map(({ says }) => says)])}`;
  });
  // If any one of several capabilities suffices, only removing all of them makes it inapplicable.
  const harmless = open.filter(({ claim }) => !needed.has(claim));
  const together = [2, 3].flatMap((size) => combinations(harmless, size).filter(breaks));
  const minimal = together.filter(
    (made) =>
      !together.some((other) => other.length < made.length && other.every((c) => made.includes(c))),
  );
  return [...texts, ...minimal.map((made) => or(made.map(({ otherwise }) => otherwise)))];
}

/** Describes the values of a capability under which the requirement still applies. */
function valuesLeft(open: readonly Change[], breaking: readonly Change[], claim: string): string {
  const others = open.filter((change) => change.claim === claim);
  const broken = others.filter((change) => breaking.includes(change));
  const [only] = broken;
  if (only !== undefined && broken.length === 1 && others.length > 1)
    return only.says.replace(" is ", " is not ");
  const left = others.filter((change) => !breaking.includes(change));
  return or([
    ...others.slice(0, 1).map(({ otherwise }) => otherwise),
    ...left.map(({ says }) => says),
  ]);
}

/** Joins clauses with "or", stating their common start once: "`durability` is `none` or `process`". */
function or(texts: readonly string[]): string {
  const [first = "", ...others] = new Set(texts);
  const subject = first.slice(0, first.lastIndexOf(" ") + 1);
  const rest = others.map((text) => (text.startsWith(subject) ? text.slice(subject.length) : text));
  return [first, ...rest].join(" or ");
}

function and(texts: readonly string[]): string {
  return [texts.slice(0, -1).join(", "), ...texts.slice(-1)]
    .filter((text) => text !== "")
    .join(" and ");
}

function applies({ appliesTo }: Requirement, { capabilities, subject }: Setup): boolean {
  return appliesTo?.(capabilities, subject) ?? true;
}

function changed(setup: Setup, made: readonly Change[]): Setup {
  return made.reduce<Setup>((before, { make }) => make(before), setup);
}

/** Every combination of `size` changes to different capabilities. */
function combinations(from: readonly Change[], size: number): readonly (readonly Change[])[] {
  if (size === 0) return [[]];
  return from.flatMap((first, index) =>
    combinations(
      from.slice(index + 1).filter(({ claim }) => claim !== first.claim),
      size - 1,
    ).map((rest) => [first, ...rest]),
  );
}
