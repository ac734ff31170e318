/** Runs the selected requirements against one subject, several at a time. */
import type { SubjectReport } from "../report/report.ts";
import type { Requirement } from "../requirements/requirement.ts";
import type { RequirementOutcome } from "./results/outcome.ts";
import type { PreparedSubject } from "./subject/prepare-subject.ts";
import { type TaskRun } from "./run-tasks.ts";
/** A progress event of a run. */
export type RunEvent = {
    /** The requirements of a subject are about to run. */
    readonly type: "subject-start";
    /** The subject's name. */
    readonly subject: string;
    /** The number of requirements to check. */
    readonly count: number;
    /** The number of other selected requirements, which do not apply. */
    readonly notApplicable: number;
    /** Why each of those does not apply, by id. */
    readonly notApplicableReasons?: Readonly<Record<string, string>>;
} | {
    /** A requirement has finished. Events come in order of completion. */
    readonly type: "requirement-end";
    /** The subject's name. */
    readonly subject: string;
    /** The result. */
    readonly outcome: RequirementOutcome;
} | {
    /** All requirements of a subject have finished, or the run was stopped. */
    readonly type: "subject-end";
    /** The subject's name. */
    readonly subject: string;
    /** The subject's part of the report. */
    readonly report: SubjectReport;
};
export interface SubjectRun extends TaskRun {
    /** The selected requirements, including those that do not apply. */
    readonly selected: readonly Requirement[];
    /** The whole suite, which `knownFailures` may name. */
    readonly suite: readonly Requirement[];
    readonly observe: (event: RunEvent) => void;
    /** Errors that belong to no requirement. The caller adds to it during the run. */
    readonly errors: string[];
}
/** The requirements that apply, given the backend's capabilities and the subject's hooks. */
export declare function applicable(requirements: readonly Requirement[], { capabilities, subject }: PreparedSubject): readonly Requirement[];
/** One line for each `knownFailures` entry that can never be checked. */
export declare function staleKnownFailures(prepared: PreparedSubject, suite: readonly Requirement[], knownFailures?: Readonly<Record<string, string>>): string[];
/** Returns the subject's report, with the results in suite order. */
export declare function runSubject(prepared: PreparedSubject, run: SubjectRun): Promise<SubjectReport>;
//# sourceMappingURL=run-subject.d.ts.map