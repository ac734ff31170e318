/** Merges the changes of all kinds into one stream, and lets callers wait for a change. */
import { Readable } from "node:stream";
import { type Position, type StoreChange } from "@engenho/sdk";
export declare class Feed {
    #private;
    /**
     * Counts events and loads. A `resourceVersion` cannot be the position, because kinds arrive in no
     * common order.
     */
    position: Position;
    /** Aborted whenever no stream is open. Watches end with it. */
    signal: AbortSignal;
    constructor(timeoutMs: number);
    /** Opens a stream of events. It ends with a gap, a failure, or when the signal is aborted. */
    open(signal: AbortSignal): Readable;
    emit(changes: readonly StoreChange[]): void;
    /**
     * Reports that changes were missed, which makes the SDK load the store again.
     *
     * @param isOtherHistory True if the cluster went back to an older state, so that acknowledged
     *   writes may be lost.
     */
    gap(reason: string, isOtherHistory?: boolean): void;
    fail(error: Error): void;
    /**
     * Resolves to the first position at which the condition holds. It is tested now and at each
     * `wake`.
     */
    until(holds: () => boolean): Promise<Position>;
    wake(): void;
    close(): void;
}
/** The reason of a gap after which acknowledged writes may be lost. */
export declare const clusterRestored = "the cluster was restored to an older state";
//# sourceMappingURL=feed.d.ts.map