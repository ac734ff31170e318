/** Where tasks run: in this process, or in worker processes. */
import type { CheckSettings } from "./check-settings.ts";
import type { RequirementOutcome } from "./results/outcome.ts";
import type { PreparedSubject } from "./subject/prepare-subject.ts";
import type { Task } from "./schedule.ts";
export interface Executor {
    /** The number of processes that run checks. */
    readonly processes: number;
    /** The number of tasks to run at once, over all processes. */
    readonly concurrency: number;
    /**
     * Whether each scenario of a stress requirement is a task. That shortens the run, but which of
     * several failing scenarios is reported then depends on timing.
     */
    readonly splitsScenarios: boolean;
    /** Runs a task. If the signal aborts, cleans up its stores and resolves to "not run". */
    run(prepared: PreparedSubject, task: Task, signal: AbortSignal): Promise<RequirementOutcome>;
    /** Returns and forgets the errors in other processes that belong to no requirement. */
    takeErrors(): string[];
    /** The number of backend calls so far, over all processes. */
    callsMade(): number;
}
export declare function inProcessExecutor(settings: CheckSettings, concurrency: number): Executor;
//# sourceMappingURL=executor.d.ts.map