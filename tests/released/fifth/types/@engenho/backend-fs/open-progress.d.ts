/** The report passed to `onProgress`. */
/** The progress of opening a store. */
export interface OpenProgress {
    /** The number of resource files in the root. */
    readonly found: number;
    /** The number of files read so far. */
    readonly read: number;
    /**
     * The number of journal changes left to replay. Present only during the replay, which precedes
     * reading.
     */
    readonly replaying?: number;
}
//# sourceMappingURL=open-progress.d.ts.map