/** Says in words what a report comes to. */
import type { Profile } from "../requirements/requirement.ts";
import { type Report, type RequirementReport, type RequirementStatus, type SubjectReport } from "./report.ts";
/** How one requirement came out for one subject, to which it may not apply. */
export type Outcome = RequirementStatus | "not-judged" | "not-applicable";
/** A requirement that was not judged is told apart from one that had no means to be checked. */
export declare function outcomeOf(result: RequirementReport | undefined): Outcome;
/** Outcomes in words. */
export declare const outcomeWords: Readonly<Record<Outcome, string>>;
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
export declare function verdictOf(report: Report): Verdict;
/**
 * Whether it takes another run to tell: all that keeps the subjects from being conformant are requirements that hit a limit
 * while the machine was slow. The command exits with 2 then.
 */
export declare function isUndecided({ subjects }: Report): boolean;
/** The profiles that something was selected of, in the order of reports. */
export declare function profilesOf(report: Report): readonly Profile[];
/** What the run was narrowed to, in words; nothing if it was not. */
export declare function selectionWords({ selection }: Report): string | undefined;
//# sourceMappingURL=verdict.d.ts.map