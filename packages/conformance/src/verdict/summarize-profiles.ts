/** Counts a subject's results per profile and gives each profile a verdict. */

import { profiles } from "../run/select-requirements.ts";
import type { Profile } from "../requirements/requirement.ts";
import { decides } from "./provisional.ts";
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
  const binding = requirements.filter(decides);
  if (
    binding.some(({ status }) => status === "failed") ||
    requirements.some(({ unexpectedPass }) => unexpectedPass)
  ) {
    return "not-conformant";
  }
  return binding.every(({ status }) => status === "passed") ? "conformant" : "partial";
}
