/** Judges the errors, resets and reloads of one store by the faults that the suite caused in it. */
import { BackendError, type StoreBackend, type WatchEvent } from "@engenho/sdk";
import type { HistoryEntry } from "./history-entry.ts";
/** What `createBackend` reports about a driver's change stream. Other backends report nothing. */
export interface FeedDiagnostics {
    /** How often the stream was behind `sync` and delivered nothing. */
    readonly stalls?: number;
    /** How often a gap made the SDK load the store again, and the reason for the last one. */
    readonly reloads?: number;
    readonly lastGap?: string;
    /** Names a position that a write returned and the stream left out. */
    readonly unyielded?: string;
    readonly ignoredAbort?: boolean;
}
export declare function feedOf(backend: StoreBackend): FeedDiagnostics;
/** What the judges of one requirement's stores have found. */
export declare class Judgements {
    /** The first error that no fault explains. It fails the requirement. */
    wrongError: Error | undefined;
    /** Remarks for the report, one for each topic. */
    readonly notes: Map<"code" | "reset", string>;
    /** What a change stream left out. It is the likely cause if the requirement fails. */
    lostEvent: string | undefined;
}
/** The outermost BackendError among an error and its causes. */
export declare function backendErrorIn(error: unknown): BackendError | undefined;
/** Whether a network fault explains this error of a call that would otherwise have succeeded. */
export declare function networkExplains({ code, outcome, retryable }: BackendError): boolean;
export declare class FaultJudge {
    #private;
    constructor(judgements: Judgements);
    /** Sees every call and hook as it starts. */
    started(name: string): void;
    /** Sees every error, including those that a check expects or ignores. */
    rejected({ type, name }: HistoryEntry, rejection: unknown): void;
    /** Sees every event of a watch. */
    delivered({ target }: HistoryEntry, event: WatchEvent | undefined): void;
    /** Reads what the SDK has counted for a handle. A reload hides the bug that made it necessary. */
    inspect(backend: StoreBackend): void;
}
//# sourceMappingURL=fault-judge.d.ts.map