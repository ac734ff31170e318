/** Compares current probe results with a saved profile, field by field. */

import { admissionOf } from "../evidence/admission.ts";
import type { PinnedProfile } from "../evidence/examine-platform.ts";
import type { PlatformEvidence } from "../evidence/platform-evidence.ts";
import {
  differencesBetween,
  type ProfileDifference,
  profileOf,
} from "../evidence/platform-profile.ts";
import { untriedFields } from "../evidence/profile-content.ts";
import type { Fact, Section } from "./layout-lines.ts";

/** The result of a comparison. */
export interface Comparison {
  readonly differences: readonly ProfileDifference[];
  /** Fields that could not be probed because the disk is full. */
  readonly untried: readonly string[];
  readonly section: Section;
}

/** Compares probe results with a profile, using the durability that the profile records. */
export function compareWithProfile(
  { path, content }: PinnedProfile,
  evidence: PlatformEvidence,
): Comparison {
  const admission = admissionOf(evidence.storePath, content.admission.durability);
  const found = profileOf(evidence, admission);
  const differences = differencesBetween(content, found);
  const untried = untriedFields(found);
  const facts: readonly Fact[] = [
    ...differences.map(({ field, pinned, found: value }): Fact => ({
      label: field,
      value: `${value}, expected ${pinned}`,
      mark: "bad",
    })),
    ...untried.map((field): Fact => ({ label: field, value: "not probed", mark: "note" })),
  ];
  const same: Fact = { label: "matches", value: path, mark: "good" };
  const section = { title: "profile", facts: facts.length === 0 ? [same] : facts };
  return { differences, untried, section };
}
