/** The clock behind the SDK's timeouts and pauses. */
/** A clock and its timers. A backend reads time only from its clock, so tests can control it. */
export interface Clock {
    /** Monotonic milliseconds since an arbitrary origin. */
    now(): number;
    /** Calls back once after a delay. Returns a handle for {@link Clock.clearTimeout}. */
    setTimeout(callback: () => void, ms: number): object | number;
    /** Cancels a timer. Does nothing if it has already fired or is undefined. */
    clearTimeout(timer: unknown): void;
}
/** The real clock. It looks up the global functions on every call, so it works with fake timers. */
export declare const systemClock: Clock;
//# sourceMappingURL=clock.d.ts.map