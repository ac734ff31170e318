/**
 * Records every call, hook and watch event of a requirement's stores, for the trace of a failure.
 */
import { FaultJudge, Judgements } from "./fault-judge.ts";
import type { HistoryEntry } from "./history-entry.ts";
/** A point in the history, and the store that was last active then. */
export interface HistoryPosition {
    readonly time: number;
    /** Calls up to this time belong to earlier runs of a property. */
    readonly since?: number | undefined;
    readonly store: StoreHistory | undefined;
    /** The entry with the wrong result, if it is not simply the last one. */
    readonly suspect?: HistoryEntry | undefined;
}
/**
 * The clock that the stores of one requirement share. It keeps only the last active store alive.
 */
export declare class CallHistory {
    #private;
    /** The number of the running scenario's current step. */
    step: number;
    readonly judgements: Judgements;
    get position(): HistoryPosition;
    /** Advances the clock for an action on this store. */
    tick(store: StoreHistory): number;
    /**
     * Marks the stores created since this time as belonging to a failed scenario. They go on closing
     * in the background.
     */
    abandonStoresSince(time: number): void;
    /**
     * Remembers when an error arose. A check may go on to use other stores before it throws the
     * error.
     */
    markFailure(error: unknown): void;
    /** Like `markFailure`, for a run of a property that began at `since`. */
    markFailedRun(error: unknown, since: number): void;
    /** Remembers which store rejected a call with this error. */
    markRejection(error: unknown, store: StoreHistory): void;
    /**
     * Where a failure arose, given the error and its causes. Checks use several stores at once, so
     * the last active one is only the fallback.
     */
    positionOf(errors: readonly Error[]): HistoryPosition;
}
/** The history of one store, over all of its handles. */
export declare class StoreHistory {
    #private;
    /** The store that this one is a crash image of. */
    readonly original: StoreHistory | undefined;
    readonly createdAt: number;
    readonly judge: FaultJudge;
    entries: HistoryEntry[];
    /** The number of entries that were dropped to bound memory. */
    forgotten: number;
    constructor(clock: CallHistory, original?: StoreHistory);
    /** Records the start of a call. */
    start(type: HistoryEntry["type"], name: string, args: readonly unknown[], target?: HistoryEntry): HistoryEntry;
    /** Records a call's result or error. */
    settle(entry: HistoryEntry, result: unknown, isRejected?: boolean): void;
    /** Runs a call and records how it settles. The caller gets the call's own result or promise. */
    follow<T>(entry: HistoryEntry, call: () => T): T;
    /** Runs and records one of the subject's hooks. */
    hook<T>(name: string, args: readonly unknown[], call: () => T): T;
}
/** The call on a handle that returned this promise. */
export declare function callBehind(promise: Promise<unknown>): HistoryEntry | undefined;
/** Makes the trace use the same name for a watch as the messages. */
export declare function nameWatch(watch: object, label: string): void;
/** Runs and records a call on a watch, such as `close`. */
export declare function recordWatchCall<T>(watch: object, name: string, call: () => T): T;
/** Records what a watch's iterator produced: an event, undefined at its end, or an error. */
export declare function recordWatchEvent(watch: object, result: unknown, isError?: boolean): void;
//# sourceMappingURL=call-history.d.ts.map