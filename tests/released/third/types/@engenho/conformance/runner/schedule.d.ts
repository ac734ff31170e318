/** Decides in which order requirements run, so that a broken backend fails early. */
import type { Requirement } from "../requirements/requirement.ts";
import type { LifeSettings } from "./check-settings.ts";
/** A unit of work: a whole requirement, or one of its scenarios. */
export interface Task {
    readonly requirement: Requirement;
    readonly scenario?: number;
}
/** Started first, because they mostly sleep and would otherwise delay the end of the run. */
export declare const sleepingIds: readonly string[];
/** Short checks for the mistakes that new backends make most often. */
export declare const basicIds: readonly string[];
/** Not stress requirements, but many times slower than the median. */
export declare const slowIds: readonly string[];
/**
 * Orders the work: basic checks, the other short ones, slow ones, then stress requirements.
 *
 * @param split Whether to make a task of each scenario, to spread them over worker processes.
 */
export declare function schedule(requirements: readonly Requirement[], settings: LifeSettings, split: boolean): Task[];
//# sourceMappingURL=schedule.d.ts.map