/** Runs a subject's requirements within the run's limits, and repeats those that did not pass. */
import type { RequirementReport } from "../report/report.ts";
import type { Requirement } from "../requirements/requirement.ts";
import type { CheckSettings } from "./check-settings.ts";
import type { Executor } from "./executor.ts";
import { type RequirementOutcome } from "./results/outcome.ts";
import type { PreparedSubject } from "./subject/prepare-subject.ts";
export interface TaskRun {
    readonly settings: CheckSettings;
    readonly executor: Executor;
    /** Stops the run. Requirements that have not finished are reported as not run. */
    readonly signal: AbortSignal;
    /** If the run stops at its first failure, that failure aborts this. */
    readonly bail: AbortController | undefined;
    /** Whether to find out if a failure also occurs alone. */
    readonly repeatsFailures: boolean;
    /** Those of the subject and of the options. */
    readonly knownFailures: Readonly<Record<string, string>>;
}
/** Returns the results in the order of the requirements, and passes each to `onEnd` when known. */
export declare function runTasks(prepared: PreparedSubject, requirements: readonly Requirement[], { settings, executor, signal, bail, repeatsFailures, knownFailures }: TaskRun, onEnd: (outcome: RequirementOutcome) => void): Promise<RequirementReport[]>;
//# sourceMappingURL=run-tasks.d.ts.map