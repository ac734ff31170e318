/** How the requirements of a run are checked, and what holds where nobody says. */
import { type MeasureSlowness } from "./machine.ts";
/** How many random lives of a store a requirement is held against. */
export interface LifeSettings {
    /** So many random ones follow the scripted ones. */
    readonly count: number;
    /** With it, lives go on for so many seconds. */
    readonly seconds: number | undefined;
    /** The one life to repeat, and which of its steps, as a failure has named it. */
    readonly only?: string | undefined;
}
/** How every requirement of a run is checked. */
export interface CheckSettings {
    /** The seed of the run; each requirement gets one derived from it. */
    readonly seed: number;
    /** Milliseconds that the stores of one check may be without progress, and those that are closed after it. */
    readonly timeoutMs: number;
    /** Asked where a limit is hit: on a slow machine, it says nothing of the backend. */
    readonly measureSlowness: MeasureSlowness;
    /** Whether the full sizes are wanted rather than the quick ones. */
    readonly full: boolean;
    readonly lives: LifeSettings;
}
/** The same, each with a default. */
export interface CheckOptions {
    /** Every random choice follows from it. Default: 1, so that a run says the same each time. */
    readonly seed?: number | undefined;
    /**
     * Milliseconds without progress after which a check is given up, and closing after it: no call of its stores ends, no
     * event comes, no store opens. Default 30,000; 60,000 with `full`.
     */
    readonly timeoutMs?: number | undefined;
    /**
     * Asked where such a limit is hit. Says in words how slow the machine is, and the requirement is not judged; undefined
     * where it is not, and the requirement has failed. Default: how long a tenth of a second of work takes.
     */
    readonly measureSlowness?: (() => string | undefined) | undefined;
    /** Full sizes rather than quick ones. Default: whether the environment says `CI=true`, unless `thoroughSeconds` is below 10. */
    readonly full?: boolean | undefined;
    /**
     * Seconds for which each profile looks for failures in lives of a store. Below 10 the lives are small and some are left out,
     * which finds less. Default: every scripted life and a few random ones, however long they take.
     */
    readonly thoroughSeconds?: number | undefined;
    /** One of those lives only, as a failure has named it. */
    readonly life?: string | undefined;
}
export declare function isQuickLook({ seconds }?: Partial<LifeSettings>): boolean;
/** Fills in what the options leave out. */
export declare function resolveSettings(options: CheckOptions): CheckSettings;
//# sourceMappingURL=check-settings.d.ts.map