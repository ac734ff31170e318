/** Schedules writes: in order for each resource, and a restore on its own. */
/**
 * A FIFO queue per key. An `exclusive` task waits for all earlier tasks and blocks all later ones.
 * Tasks hold a concurrency slot only inside `limited`, so waiting for the change stream does not
 * use one.
 */
export declare class WriteQueue {
    #private;
    constructor(maxConcurrent: number);
    /** Runs a task after every earlier one of its key. */
    run<T>(key: string, task: () => Promise<T>): Promise<T>;
    /** Runs a task alone. */
    exclusive<T>(task: () => Promise<T>): Promise<T>;
    /** Resolves when every task of a key so far has ended; never rejects. */
    ended(key: string): Promise<void>;
    /** Resolves when every task so far has ended; never rejects. */
    drained(): Promise<void>;
    /** Runs a driver call once a concurrency slot is free. */
    limited<T>(task: () => Promise<T>): Promise<T>;
}
//# sourceMappingURL=write-queue.d.ts.map