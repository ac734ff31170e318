/** Derives the overall verdict from a report. */
import type { Profile } from "../requirements/requirement.ts";
import { type ProfileReport, type Report, type RequirementReport, type RequirementStatus, type SubjectReport } from "./report.ts";
/** A requirement's status, with a separate value for each reason for `skipped`. */
export type Outcome = RequirementStatus | "inconclusive" | "not-run" | "not-applicable";
/** The outcome of a result. A requirement without a result does not apply. */
export declare function outcomeOf(result: RequirementReport | undefined): Outcome;
/** The label of each outcome. */
export declare const outcomeWords: Readonly<Record<Outcome, string>>;
/** A profile's counts by label. They do not overlap, unlike the fields of the report. */
export declare function labelledCounts(counts: ProfileReport): readonly (readonly [string, number])[];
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
export declare function verdictOf(report: Report): Verdict;
/** The verdict if every known failure had passed. It decides the status with `--known-failure`. */
export declare function verdictWithoutKnownFailures(report: Report): Verdict;
/**
 * Whether the run is inconclusive: only timeouts on an overloaded machine keep the subjects from
 * being conformant. The command then exits with 2.
 */
export declare function isUndecided({ subjects }: Report): boolean;
/** The profiles with at least one selected requirement, in report order. */
export declare function profilesOf(report: Report): readonly Profile[];
/** Whether only a part of the suite was selected. */
export declare function isPartialRun(report: Report): boolean;
/** Describes the selection. Returns undefined if the whole suite was selected. */
export declare function selectionWords({ selection }: Report): string | undefined;
/** Says why the run ended early. Returns undefined if it did not. */
export declare function stoppedWords({ stopped, subjects }: Report): string | undefined;
//# sourceMappingURL=verdict.d.ts.map