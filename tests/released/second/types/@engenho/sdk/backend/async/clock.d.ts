/** The time that core waits by. */
/** A clock and its timers. Core knows the time from nowhere else, so that a test can hold it. */
export interface Clock {
    /** Milliseconds since any one moment; never less than before. */
    now(): number;
    /** Calls back once, after so many milliseconds. Returns what {@link Clock.clearTimeout} takes. */
    setTimeout(callback: () => void, ms: number): object | number;
    /** Lets a timer not call back any more; one that has, or is undefined, is no error. */
    clearTimeout(timer: unknown): void;
}
/** The real time. Its functions are looked up at each call: a test may have put others in their place. */
export declare const systemClock: Clock;
//# sourceMappingURL=clock.d.ts.map