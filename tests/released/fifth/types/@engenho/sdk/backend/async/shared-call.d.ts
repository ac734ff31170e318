/** Lets concurrent callers share one call. */
/**
 * Runs one call at a time. Callers that arrive during a call share the next one, because the
 * running call may already have read data older than their request.
 */
export declare class SharedCall<T> {
    #private;
    /**
     * @param isUnreachable Whether an error should also fail the callers queued for the next call.
     *   Otherwise they would wait for a second timeout.
     */
    constructor(call: () => Promise<T>, isUnreachable: (error: unknown) => boolean);
    /** Whether no call is running or queued. */
    get isIdle(): boolean;
    /** Returns the result of a call that starts after this method is called. */
    result(): Promise<T>;
}
//# sourceMappingURL=shared-call.d.ts.map