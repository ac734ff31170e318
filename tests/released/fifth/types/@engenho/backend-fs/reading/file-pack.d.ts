/**
 * Packs many files into one message between threads, because a message costs more than a small
 * file's content.
 */
/** A read error as plain data. */
export interface ReadProblem {
    /** The errno name, such as `EACCES`. */
    readonly errno?: string | undefined;
    /** The `BackendError` code, if this is not a system error. */
    readonly code?: "conflict" | "too_large";
    readonly message: string;
}
/** Converts a system error to a {@link ReadProblem}. */
export declare function readProblem(error: unknown): ReadProblem;
/**
 * The result of a read request: all of the requested files, or as many of the first ones as fit in
 * a message.
 */
export interface PackedFiles {
    /** The concatenated file contents. */
    readonly bytes: ArrayBuffer;
    /** Three numbers for each file: its length, its mtime in microseconds and its CRC-32. */
    readonly facts: Float64Array<ArrayBuffer>;
    /** The read errors by file index. A failed file has length 0. */
    readonly problems: ReadonlyMap<number, ReadProblem>;
}
/** One file from a pack. */
export interface UnpackedFile {
    /** A view into the pack's shared buffer. */
    readonly bytes: Uint8Array;
    readonly modified: number;
    readonly checksum: number;
    readonly problem: ReadProblem | undefined;
}
/** Builds a {@link PackedFiles}. */
export declare class FilePack {
    #private;
    /** Whether the remaining files should go into another pack. */
    get isFull(): boolean;
    /** Adds a file; the bytes are copied. */
    add(bytes: Uint8Array, modified: number): void;
    /** Adds a file that could not be read. */
    addProblem(problem: ReadProblem): void;
    packed(): PackedFiles;
}
/** Unpacks the files, in request order. */
export declare function unpackFiles({ bytes, facts, problems }: PackedFiles): readonly UnpackedFile[];
//# sourceMappingURL=file-pack.d.ts.map