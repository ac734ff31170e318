/** Counts a subject's results per profile and gives each profile a verdict. */

import { type Profile, profiles } from "../requirements/requirement.ts";
import { decides, failsRun } from "./outcome.ts";
import type {
  ProfileReport,
  ProfileResult,
  RequirementReport,
  RequirementStatus,
  SelectedRequirement,
} from "./report.ts";

/** Summarizes each profile that has at least one result, in report order. */
export function summarizeProfiles(
  requirements: readonly RequirementReport[],
  hasErrors: boolean,
  selected: readonly SelectedRequirement[],
): Partial<Record<Profile, ProfileReport>> {
  const summaries: Partial<Record<Profile, ProfileReport>> = {};
  for (const profile of profiles) {
    const members = requirements.filter((requirement) => requirement.profile === profile);
    if (members.length === 0) continue;
    const count = (status: RequirementStatus): number =>
      members.filter((requirement) => requirement.status === status).length;
    const notJudged = members.filter((requirement) => requirement.notJudged === true).length;
    const notRun = members.filter((requirement) => requirement.notRun === true).length;
    summaries[profile] = {
      result: hasErrors ? "not-conformant" : resultOf(members),
      passed: count("passed"),
      failed: count("failed"),
      skipped: count("skipped"),
      ...(notJudged > 0 && { notJudged }),
      ...(notRun > 0 && { notRun }),
      knownFailures: count("known-failure"),
      notApplicable: selected.filter((each) => each.profile === profile).length - members.length,
    };
  }
  return summaries;
}

function resultOf(requirements: readonly RequirementReport[]): ProfileResult {
  if (requirements.some(failsRun)) return "not-conformant";
  const binding = requirements.filter(decides);
  return binding.every(({ status }) => status === "passed") ? "conformant" : "partial";
}
