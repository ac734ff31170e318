/** Which subjects a requirement about odd kinds, names and contents can be held against, and which about plain ones. */

import type { Capabilities, ResourceFormat } from "@engenho/sdk";
import { Fixtures } from "../fixtures/fixtures.ts";
import type { Requirement } from "./requirement.ts";

/** What `appliesTo` is asked about. */
type Setup = Parameters<NonNullable<Requirement["appliesTo"]>>;

/** Whether the suite may make up what it likes in these formats: any kind is taken, and nothing checks what is in it. */
export function takesAnything(setup: Setup, ...formats: readonly ResourceFormat[]): boolean {
  return new Fixtures(...setup).takesAnything(...formats);
}

/** Whether the subject brings manifests of its own for a kind that is taken in each of these formats. */
export function bringsOwn(setup: Setup, ...formats: readonly ResourceFormat[]): boolean {
  const [, { manifest }] = setup;
  return manifest !== undefined && new Fixtures(...setup).kindIn(...formats) !== undefined;
}

/** Applies where writes of the suite's first kind may have all of these conditions. */
export function takesConditions(
  ...needed: Capabilities["preconditions"]
): NonNullable<Requirement["appliesTo"]> {
  return (...setup) => needed.every((one) => new Fixtures(...setup).preconditions.includes(one));
}
