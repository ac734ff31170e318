/** Derives the overall verdict from a report. */

import type { Profile } from "../requirements/requirement.ts";
import { profiles } from "../run/select-requirements.ts";
import { decides, failsRun } from "../verdict/provisional.ts";
import {
  isConformant,
  type ProfileReport,
  type Report,
  type RequirementReport,
  type RequirementStatus,
  type SubjectReport,
} from "../verdict/report.ts";
import { summarizeProfiles } from "../verdict/summarize-profiles.ts";

/** A requirement's status, with a separate value for each reason for `skipped`. */
export type Outcome = RequirementStatus | "inconclusive" | "not-run" | "not-applicable";

/** The outcome of a result. A requirement without a result does not apply. */
export function outcomeOf(result: RequirementReport | undefined): Outcome {
  if (result === undefined || result.notApplicable === true) return "not-applicable";
  if (result.notRun === true) return "not-run";
  return result.notJudged === true ? "inconclusive" : result.status;
}

/** The label of each outcome. */
export const outcomeWords: Readonly<Record<Outcome, string>> = {
  failed: "failed",
  inconclusive: "inconclusive",
  "known-failure": "known failure",
  skipped: "skipped",
  "not-run": "not run",
  passed: "passed",
  "not-applicable": "not applicable",
};

/** A profile's counts by label. They do not overlap, unlike the fields of the report. */
export function labelledCounts(counts: ProfileReport): readonly (readonly [string, number])[] {
  const { notJudged = 0, notRun = 0 } = counts;
  return [
    ["passed", counts.passed],
    ["failed", counts.failed],
    ["skipped", counts.skipped - notJudged - notRun],
    ["inconclusive", notJudged],
    ["not run", notRun],
    ["known failures", counts.knownFailures],
    ["not applicable", counts.notApplicable],
  ];
}

/** The overall result of a run. */
export interface Verdict {
  /** Whether the command exits with 0. */
  readonly isConformant: boolean;
  /** Whether nothing failed, but the run does not show conformance either. */
  readonly isUndecided: boolean;
  /** For example `Conformant`, or `Not conformant in what was selected`. */
  readonly words: string;
  /** The subjects that are not conformant, or all of them if there are none. */
  readonly subjects: readonly SubjectReport[];
}

export function verdictOf(report: Report): Verdict {
  const scope = isPartialRun(report) ? " in what was selected" : "";
  const { subjects } = report;
  const undecided = (words: string, named = subjects): Verdict => ({
    isConformant: false,
    isUndecided: true,
    words,
    subjects: named,
  });
  const failing = subjects.filter(hasFailed);
  if (failing.length === 0 && report.stopped !== undefined) return undecided("Interrupted");
  if (failing.length === 0 && subjects.every(({ requirements }) => requirements.length === 0)) {
    return undecided("No selected requirement applies");
  }

  const incomplete = subjects.filter((each) => !isConformant({ ...report, subjects: [each] }));
  const wanting = incomplete.filter((subject) => !lacksOnlyHooks(subject));
  if (wanting.length === 0) {
    const limit = incomplete.length === 0 ? "" : ", except for checks that need a subject file";
    return {
      isConformant: true,
      isUndecided: false,
      words: `Conformant${scope}${limit}`,
      subjects,
    };
  }
  if (isUndecided(report)) return undecided(`Inconclusive${scope}`, wanting);
  const hasKnown = wanting.some(({ requirements }) =>
    requirements.some(({ status }) => status === "known-failure"),
  );
  const isPartial = hasKnown && verdictWithoutKnownFailures(report).isConformant;
  return {
    isConformant: false,
    isUndecided: false,
    words: isPartial ? `Partial${scope}, with only known failures` : `Not conformant${scope}`,
    // A stopped run says nothing about the subjects that it did not finish.
    subjects: report.stopped === undefined ? wanting : failing,
  };
}

/** The verdict if every known failure had passed. It decides the status with `--known-failure`. */
export function verdictWithoutKnownFailures(report: Report): Verdict {
  const subjects = report.subjects.map((subject) => {
    const requirements = subject.requirements.map((each): RequirementReport =>
      each.status === "known-failure" ? { ...each, status: "passed" } : each,
    );
    const summaries = summarizeProfiles(
      requirements,
      subject.errors.length > 0,
      report.requirements,
    );
    return { ...subject, requirements, profiles: summaries };
  });
  return verdictOf({ ...report, subjects });
}

function hasFailed({ requirements, errors }: SubjectReport): boolean {
  return errors.length > 0 || requirements.some(failsRun);
}

/** A plugin cannot supply every hook, so skipped checks do not fail the test of an address. */
function lacksOnlyHooks(subject: SubjectReport): boolean {
  const outcomes = subject.requirements.filter(decides).map(outcomeOf);
  return (
    subject.address !== undefined &&
    !hasFailed(subject) &&
    outcomes.includes("passed") &&
    outcomes.every((outcome) => outcome === "passed" || outcome === "skipped")
  );
}

/**
 * Whether the run is inconclusive: only timeouts on an overloaded machine keep the subjects from
 * being conformant. The command then exits with 2.
 */
export function isUndecided({ subjects }: Report): boolean {
  const isOpenOrPassed = ({ requirements, address }: SubjectReport): boolean =>
    requirements
      .filter(decides)
      .map(outcomeOf)
      .every(
        (outcome) =>
          outcome === "passed" ||
          outcome === "inconclusive" ||
          (outcome === "skipped" && address !== undefined),
      );
  return (
    subjects.some(({ requirements }) => requirements.filter(decides).some((r) => r.notJudged)) &&
    subjects.every((subject) => !hasFailed(subject) && isOpenOrPassed(subject))
  );
}

/** The profiles with at least one selected requirement, in report order. */
export function profilesOf(report: Report): readonly Profile[] {
  return profiles.filter((profile) => report.requirements.some((each) => each.profile === profile));
}

/** Whether only a part of the suite was selected. */
export function isPartialRun(report: Report): boolean {
  return selectionWords(report) !== undefined;
}

/** Describes the selection. Returns undefined if the whole suite was selected. */
export function selectionWords({ selection }: Report): string | undefined {
  const { profiles: chosen, filter, ids, skipped } = selection;
  const words: string[] = [];
  if (chosen !== null) words.push(`profile ${chosen.join(", ")}`);
  if (filter !== null) words.push(`filter ${filter}`);
  if (ids !== undefined) words.push(`only ${ids.join(", ")}`);
  if (skipped !== undefined) words.push(`--skip left out ${skipped.join(", ")}`);
  return words.length === 0 ? undefined : words.join("; ");
}

/** Says why the run ended early. Returns undefined if it did not. */
export function stoppedWords({ stopped, subjects }: Report): string | undefined {
  if (stopped === undefined) return undefined;
  const count = subjects.flatMap(({ requirements }) => requirements.filter((r) => r.notRun)).length;
  const why = stopped === "bail" ? "--bail stopped the run" : "the run was interrupted";
  return `${why}; ${count} ${count === 1 ? "requirement" : "requirements"} did not run`;
}
