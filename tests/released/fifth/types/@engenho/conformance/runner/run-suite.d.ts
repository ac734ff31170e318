/** Runs the suite against one or more subjects and builds the report. */
import type { Report } from "../report/report.ts";
import type { Requirement } from "../requirements/requirement.ts";
import { type CheckOptions } from "./check-settings.ts";
import { type Executor } from "./executor.ts";
import { type RunEvent } from "./run-subject.ts";
import { type Selection } from "./select-requirements.ts";
import type { Subject } from "./subject/subject.ts";
/** The options of {@link runSuite}. All have defaults. */
export interface RunOptions extends Selection, CheckOptions {
    /** The number of requirements checked at once. Default: 8. */
    readonly concurrency?: number | undefined;
    /** Receives progress events. */
    readonly observe?: ((event: RunEvent) => void) | undefined;
    /** Stop at the first failure that makes a subject not conformant. */
    readonly bail?: boolean | undefined;
    /** Repeat failures alone at the end, and set `passedAlone` if they then pass. Default: true. */
    readonly repeatFailures?: boolean | undefined;
    /** Accepted bugs of every subject, in addition to its own `knownFailures`. */
    readonly knownFailures?: Readonly<Record<string, string>> | undefined;
    /** Stops the run. The report then has the results so far, and marks the rest as not run. */
    readonly signal?: AbortSignal | undefined;
}
export declare const defaultConcurrency: number;
/**
 * Checks each subject against the selected requirements that apply to it. Failures go into the
 * report. Rejects with a CannotRunError if a subject does not open or no requirement applies.
 *
 * @example
 * const report = await runSuite([subject], requirements, { filter: "CORE-012", seed: 123 });
 * if (!isConformant(report)) process.exitCode = 1;
 */
export declare function runSuite(subjects: readonly Subject[], suite: readonly Requirement[], options?: RunOptions): Promise<Report>;
/** Like {@link runSuite}, with the checks running on the given executor. */
export declare function runSuiteOn(executor: Executor, subjects: readonly Subject[], suite: readonly Requirement[], options: RunOptions): Promise<Report>;
//# sourceMappingURL=run-suite.d.ts.map