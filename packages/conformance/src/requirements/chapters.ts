/** Constructors for the requirements of each profile and section. */

import type { Check } from "../stores/context.ts";
import { allOf, type Condition } from "./applicability.ts";
import { declares, isDurable, supportsWatch } from "./conditions.ts";
import type { Profile, Requirement } from "./requirement.ts";

/** A requirement as a profile's constructor accepts it. */
interface Definition extends Omit<Requirement, "level" | "profile" | "isBroad" | "check"> {
  readonly why: string;
  readonly check: Check;
  readonly appliesTo?: Condition;
}

/** Puts a file's requirements into a section of the specification, unless they name their own. */
export function inSection(section: string, all: readonly Requirement[]): readonly Requirement[] {
  return all.map((requirement) => ({ section, ...requirement }));
}

/** Creates a MUST that applies if both its profile's condition and its own `appliesTo` hold. */
type Must = (own: Definition) => Requirement;

export function mustOf(profile: Profile, applies?: Condition): Must {
  return (own) => {
    const conditions = [applies, own.appliesTo].filter((each) => each !== undefined);
    return {
      ...own,
      ...(own.cost === "stress" && { isBroad: true }),
      level: "MUST",
      profile,
      ...(conditions.length > 0 && { appliesTo: allOf(...conditions) }),
    };
  };
}

export const coreMust: Must = mustOf("core");
export const watchMust: Must = mustOf("watch", supportsWatch);
export const snapshotMust: Must = mustOf("snapshot");
export const concurrencyMust: Must = mustOf("concurrency");
export const durabilityMust: Must = mustOf("durability", isDurable);
export const externalMust: Must = mustOf("external", declares("externalWrites", true));

/** Creates a SHOULD from the same definition as a MUST. */
function shouldOf(must: Must): Must {
  return (own) => ({ ...must(own), level: "SHOULD" });
}

export const coreShould: Must = shouldOf(coreMust);
export const watchShould: Must = shouldOf(watchMust);
export const concurrencyShould: Must = shouldOf(concurrencyMust);
export const externalShould: Must = shouldOf(externalMust);
export const durabilityShould: Must = shouldOf(durabilityMust);
