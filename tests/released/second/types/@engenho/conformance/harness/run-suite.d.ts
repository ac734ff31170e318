/** Runs the suite over subjects and makes the report: the engine's front door. */
import type { Report } from "../report/report.ts";
import type { Requirement } from "../requirements/requirement.ts";
import { type CheckOptions } from "./check-settings.ts";
import { type RunEvent } from "./run-subject.ts";
import { type Selection } from "./select-requirements.ts";
import type { Subject } from "./subject.ts";
/** How a run goes; everything has a default. */
export interface RunOptions extends Selection, CheckOptions {
    /** How many requirements are checked at once. Default 8. */
    readonly concurrency?: number | undefined;
    /** Told of everything as it happens. */
    readonly observe?: ((event: RunEvent) => void) | undefined;
}
/**
 * Holds every subject to the requirements that are selected and apply to it. A subject that falls
 * short makes a report, not an error; rejects with a CannotRunError if nothing can be judged: a
 * subject does not open, no requirement is left.
 *
 * @example
 * const report = await runSuite([subject], requirements, { filter: "CORE-012", seed: 123 });
 * if (!isConformant(report)) process.exitCode = 1;
 */
export declare function runSuite(subjects: readonly Subject[], suite: readonly Requirement[], options?: RunOptions): Promise<Report>;
//# sourceMappingURL=run-suite.d.ts.map