/** Runs the selected requirements against one opened subject, several at a time. */
import type { SubjectReport } from "../report/report.ts";
import type { Requirement } from "../requirements/requirement.ts";
import type { CheckSettings } from "./check-settings.ts";
import type { PreparedSubject } from "./prepare-subject.ts";
import { type RequirementOutcome } from "./run-requirement.ts";
/** What a run tells while it is going on. */
export type RunEvent = {
    /** A subject's requirements are about to be checked. */
    readonly type: "subject-start";
    /** The subject's name. */
    readonly subject: string;
    /** How many requirements there are to check. */
    readonly count: number;
    /** How many more were selected and do not apply. */
    readonly notApplicable: number;
} | {
    /** One requirement has ended; they come in the order in which they end. */
    readonly type: "requirement-end";
    /** The subject's name. */
    readonly subject: string;
    /** How it came out. */
    readonly outcome: RequirementOutcome;
} | {
    /** Every requirement of a subject has ended. */
    readonly type: "subject-end";
    /** The subject's name. */
    readonly subject: string;
    /** Its part of the report. */
    readonly report: SubjectReport;
};
/** What {@link judgeSubject} needs beside the subject. */
export interface JudgeOptions extends CheckSettings {
    /** Those that were asked for, whether they apply or not. */
    readonly selected: readonly Requirement[];
    /** The whole suite, which `knownFailures` may name. */
    readonly suite: readonly Requirement[];
    /** How many requirements are checked at once. */
    readonly concurrency: number;
    readonly observe: (event: RunEvent) => void;
    /** Errors outside any one requirement; read when everything has ended. */
    readonly errors: string[];
}
/** The selected requirements that hold for a backend with these claims, and that its subject has the means for. */
export declare function applicable(requirements: readonly Requirement[], { capabilities, subject }: PreparedSubject): readonly Requirement[];
/** One line for each `knownFailures` entry that can never be checked. */
export declare function ledgerFaults(prepared: PreparedSubject, suite: readonly Requirement[]): string[];
/** The report of one subject; results stand in the order of the suite, however they ended. */
export declare function judgeSubject(prepared: PreparedSubject, options: JudgeOptions): Promise<SubjectReport>;
//# sourceMappingURL=run-subject.d.ts.map