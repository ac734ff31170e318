/** Builds and combines the results of requirements. */
import type { RequirementReport, SelectedRequirement } from "../../report/report.ts";
import type { Requirement } from "../../requirements/requirement.ts";
import type { FailureKind } from "./findings.ts";
/** The result of one requirement, with details that the report leaves out. */
export interface RequirementOutcome {
    /** The entry for the report. */
    readonly report: RequirementReport;
    /** Stacks and causes, shown by `--verbose`. */
    readonly details: string | undefined;
    /** The kind of each problem. Empty if there was none. */
    readonly failures: readonly FailureKind[];
    /** Says what, other than the backend, may have used up the time limit that failed the check. */
    readonly disturbance?: string | undefined;
}
/** The fields that identify a requirement in a report. */
export declare function describeRequirement(requirement: Requirement): SelectedRequirement;
/** The result of a requirement that did not start or finish because the run was stopped. */
export declare function notRun(requirement: Requirement): RequirementOutcome;
/** Combines the results of two scenarios of one requirement. The more serious one decides. */
export declare function combine(one: RequirementOutcome, other: RequirementOutcome): RequirementOutcome;
//# sourceMappingURL=outcome.d.ts.map