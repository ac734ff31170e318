/** Splits long work into slices, so that it does not block the event loop. */
import type { Steps } from "../../codec/steps.ts";
import type { Clock } from "./clock.ts";
/**
 * Check `isOver` after each step of long work, and `pause` when it is true. All work on one clock
 * shares one slice per turn of the event loop, so a hundred concurrent lists block it no longer
 * than one.
 */
export declare class TimeSlices {
    #private;
    /** Returns the instance shared by all work on this clock. */
    static of(clock: Clock): TimeSlices;
    private constructor();
    /** Whether it is time to pause. */
    get isOver(): boolean;
    /** Yields to the event loop, and resolves at the start of a new slice. */
    pause(): Promise<void>;
    /** Runs all steps, pausing whenever the slice is used up. */
    run<T>(steps: Steps<T>): Promise<T>;
}
//# sourceMappingURL=time-slices.d.ts.map