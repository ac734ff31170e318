/** Says in words what a report comes to. */

import type { Profile } from "../requirements/requirement.ts";
import { profiles } from "../runner/select-requirements.ts";
import { decides } from "./provisional.ts";
import {
  isConformant,
  type Report,
  type RequirementReport,
  type RequirementStatus,
  type SubjectReport,
} from "./report.ts";

/** How one requirement came out for one subject, to which it may not apply. */
export type Outcome = RequirementStatus | "not-judged" | "not-applicable";

/** A requirement that was not judged is told apart from one that had no means to be checked. */
export function outcomeOf(result: RequirementReport | undefined): Outcome {
  if (result === undefined) return "not-applicable";
  return result.notJudged === true ? "not-judged" : result.status;
}

/** Outcomes in words. */
export const outcomeWords: Readonly<Record<Outcome, string>> = {
  failed: "failed",
  "not-judged": "not judged",
  "known-failure": "known failure",
  skipped: "skipped",
  passed: "passed",
  "not-applicable": "not applicable",
};

/** The verdict, and whom it is about. */
export interface Verdict {
  readonly isConformant: boolean;
  /** As {@link isUndecided} says. */
  readonly isUndecided: boolean;
  /** `Conformant`, `Not conformant in what was selected`, `Not judged to the end`. */
  readonly words: string;
  /** The subjects that fall short, or all of them if none does. */
  readonly subjects: readonly SubjectReport[];
}

/** What the whole report comes to. */
export function verdictOf(report: Report): Verdict {
  const { profiles: chosen, filter } = report.selection;
  const scope = chosen === null && filter === null ? "" : " in what was selected";
  const wanting = report.subjects.filter(
    (subject) => !isConformant({ ...report, subjects: [subject] }),
  );
  const isWhole = wanting.length === 0;
  const isOpen = isUndecided(report);
  const words = isWhole ? "Conformant" : isOpen ? "Not judged to the end" : "Not conformant";
  return {
    isConformant: isWhole,
    isUndecided: isOpen,
    words: `${words}${scope}`,
    subjects: isWhole ? report.subjects : wanting,
  };
}

/**
 * Whether it takes another run to tell: all that keeps the subjects from being conformant are requirements that hit a limit
 * while the machine was slow. The command exits with 2 then.
 */
export function isUndecided({ subjects }: Report): boolean {
  const all = subjects.flatMap(({ requirements }) => requirements);
  const binding = all.filter(decides);
  return (
    binding.some(({ notJudged }) => notJudged) &&
    binding.every(({ status, notJudged }) => status === "passed" || notJudged === true) &&
    !all.some(({ unexpectedPass }) => unexpectedPass) &&
    subjects.every(({ errors }) => errors.length === 0)
  );
}

/** The profiles that something was selected of, in the order of reports. */
export function profilesOf(report: Report): readonly Profile[] {
  return profiles.filter((profile) => report.requirements.some((each) => each.profile === profile));
}

/** What the run was narrowed to, in words; nothing if it was not. */
export function selectionWords({ selection }: Report): string | undefined {
  const { profiles: chosen, filter } = selection;
  const words = [
    ...(chosen === null ? [] : [`profile ${chosen.join(", ")}`]),
    ...(filter === null ? [] : [`filter ${filter}`]),
  ];
  return words.length === 0 ? undefined : words.join("; ");
}
