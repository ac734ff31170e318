/** Holds one subject to one requirement, in a store of its own, and says how it came out. */
import type { RequirementReport } from "../report/report.ts";
import type { Requirement } from "../requirements/requirement.ts";
import type { CheckSettings } from "./check-settings.ts";
import { type FailureKind } from "./findings.ts";
import type { PreparedSubject } from "./prepare-subject.ts";
/** One requirement's part of the report, and what the report has no room for. */
export interface RequirementOutcome {
    /** What the report says of it. */
    readonly report: RequirementReport;
    /** Stacks and causes, for people who ask for them. */
    readonly details: string | undefined;
    /** What went wrong, by kind; empty if nothing did. */
    readonly failures: readonly FailureKind[];
}
/**
 * Checks one requirement. Never rejects because of the subject; `trackHandles` and
 * `captureStrayErrors` must be on for leaks and stray errors to be found.
 */
export declare function runRequirement(prepared: PreparedSubject, requirement: Requirement, settings: CheckSettings): Promise<RequirementOutcome>;
//# sourceMappingURL=run-requirement.d.ts.map