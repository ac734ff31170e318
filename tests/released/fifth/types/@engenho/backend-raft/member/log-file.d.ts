/** Reads and rotates etcd's log file. */
/** The log file that etcd appends to. */
export declare class LogFile {
    #private;
    readonly path: string;
    constructor(path: string);
    /**
     * Rotates a large log to `<path>.1`, replacing the previous one. Returns the offset of the next
     * line.
     */
    begin(): Promise<number>;
    /** The last lines that start at or after a byte offset. */
    tail(from?: number): Promise<readonly string[]>;
    /** The most severe error message after a byte offset, the latest one if there are several. */
    loggedError(from: number): Promise<string | undefined>;
}
//# sourceMappingURL=log-file.d.ts.map