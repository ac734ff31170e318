/** The record of one call. */
/** A call on a handle or a watch, a hook of the subject, or an event that a watch delivered. */
export interface HistoryEntry {
    readonly type: "call" | "open" | "hook" | "event";
    readonly name: string;
    readonly args: readonly unknown[];
    /** The entry that opened the handle or watch. Hooks have none. */
    readonly target: HistoryEntry | undefined;
    /** The number of the scenario's step; 0 outside a scenario. */
    readonly step: number;
    /** Logical time, which advances whenever a call starts or settles. */
    readonly startedAt: number;
    settledAt: number | undefined;
    isRejected: boolean;
    result: unknown;
    /** When the call's signal was aborted, if it was before the call settled. */
    aborted: "before" | "during" | undefined;
    /** For a watch, the name that messages use. */
    label?: string;
}
//# sourceMappingURL=history-entry.d.ts.map