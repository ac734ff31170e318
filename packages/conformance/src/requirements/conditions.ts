/** Conditions for `appliesTo` about the kinds, names and contents that a backend accepts. */

import type { Capabilities, ResourceFormat } from "@engenho/sdk";
import { Fixtures } from "../fixtures/fixtures.ts";
import type { Requirement } from "./requirement.ts";

/** The arguments of `appliesTo`. */
type Setup = Parameters<NonNullable<Requirement["appliesTo"]>>;

/** Whether the backend accepts any kind and any content in these formats. */
export function takesAnything(setup: Setup, ...formats: readonly ResourceFormat[]): boolean {
  return new Fixtures(...setup).takesAnything(...formats);
}

/** Whether the subject's `manifest` hook covers a kind that supports all of these formats. */
export function hasOwnManifests(setup: Setup, ...formats: readonly ResourceFormat[]): boolean {
  const [, { manifest }] = setup;
  return manifest !== undefined && new Fixtures(...setup).kindIn(...formats) !== undefined;
}

/** Applies if the suite's first kind supports all of these preconditions. */
export function supportsPreconditions(
  ...needed: Capabilities["preconditions"]
): NonNullable<Requirement["appliesTo"]> {
  return (...setup) => needed.every((one) => new Fixtures(...setup).preconditions.includes(one));
}
