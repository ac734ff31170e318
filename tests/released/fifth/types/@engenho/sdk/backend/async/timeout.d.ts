/** Timeouts on a replaceable clock. */
import type { Clock } from "./clock.ts";
/** A restartable one-shot timer. A delay longer than setTimeout supports means no timeout. */
export declare class Timeout {
    #private;
    constructor(clock: Clock, ms: number, onExpired: () => void);
    get isRunning(): boolean;
    /** Starts the timer, unless it is already running. */
    begin(): void;
    end(): void;
    restart(): void;
}
/** Resolves when the promise settles or the delay passes, whichever is first. */
export declare function settledWithin(clock: Clock, promise: Promise<unknown>, ms: number): Promise<void>;
//# sourceMappingURL=timeout.d.ts.map