/** etcd's log, in a file: the newest lines, and what it complains of. */
/** A log that etcd adds to. */
export declare class LogFile {
    #private;
    readonly path: string;
    constructor(path: string);
    /** Puts a long log aside as `<path>.1`, in place of the one before. Returns where the next line will be. */
    begin(): Promise<number>;
    /** The newest lines that begin at or after a byte. */
    tail(from?: number): Promise<readonly string[]>;
    /** What tells most of what is wrong since a byte, and of that the last, in one line; undefined if nothing does. */
    complaint(from: number): Promise<string | undefined>;
}
//# sourceMappingURL=log-file.d.ts.map