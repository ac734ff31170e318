/** Decides in which order requirements run, so that a run ends or fails early. */
import type { Requirement } from "../requirements/requirement.ts";
import type { LifeSettings } from "./check-settings.ts";
/** A unit of work: a whole requirement, or one of its scenarios. */
export interface Task {
    readonly requirement: Requirement;
    readonly scenario?: number;
}
/** They mostly sleep, so they start at once and take no other task's place. */
export declare const sleepingIds: readonly string[];
/** Short checks for the mistakes that new backends make most often. */
export declare const basicIds: readonly string[];
/** Not stress requirements, but many times slower than the median. */
export declare const slowIds: readonly string[];
/**
 * Orders the work. Short checks come first, because they find most bugs and explain them best.
 *
 * @param split Whether to make a task of each scenario.
 */
export declare function schedule(requirements: readonly Requirement[], settings: LifeSettings, { split }: {
    readonly split: boolean;
}): Task[];
//# sourceMappingURL=schedule.d.ts.map