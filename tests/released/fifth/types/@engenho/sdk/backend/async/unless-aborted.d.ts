/** Races promises against abort signals. */
/** Settles like the promise, or rejects with `aborted` when the caller's signal is aborted. */
export declare function unlessAborted<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T>;
/** Settles like the promise, or rejects with the signal's reason when it is aborted. */
export declare function orReason<T>(promise: Promise<T>, signal: AbortSignal): Promise<T>;
/** @throws BackendError `aborted` if the caller's signal is aborted. */
export declare function refuseAborted(signal: AbortSignal | undefined): void;
//# sourceMappingURL=unless-aborted.d.ts.map