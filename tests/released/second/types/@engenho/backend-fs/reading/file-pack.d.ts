/** The content of many files in one piece, for another thread: each message costs more than what is in it. */
/** Why a file could not be read, as data. */
export interface ReadProblem {
    /** The operating system's word: `EACCES`. */
    readonly errno?: string | undefined;
    /** Ours, where it is no error of the operating system. */
    readonly code?: "conflict" | "too_large";
    readonly message: string;
}
/** The operating system's error as a problem. */
export declare function readProblem(error: unknown): ReadProblem;
/** What was read of the first of some files: of all, or of as many as make one message. */
export interface PackedFiles {
    /** The content of all, one behind the other. */
    readonly bytes: ArrayBuffer;
    /** For each, its length, its time of modification in microseconds, its CRC-32. */
    readonly facts: Float64Array<ArrayBuffer>;
    /** What went wrong, by the file's number; it has a length of 0. */
    readonly problems: ReadonlyMap<number, ReadProblem>;
}
/** One file of many. */
export interface UnpackedFile {
    /** A view of what all came in. */
    readonly bytes: Uint8Array;
    readonly modified: number;
    readonly checksum: number;
    readonly problem: ReadProblem | undefined;
}
/** A pack that is being filled. */
export declare class FilePack {
    #private;
    /** Whether what is left should come in another one. */
    get isFull(): boolean;
    /** Adds a file; the bytes are copied. */
    add(bytes: Uint8Array, modified: number): void;
    /** Adds a file that could not be read. */
    addProblem(problem: ReadProblem): void;
    packed(): PackedFiles;
}
/** The files of a pack, in the order in which they were asked for. */
export declare function unpackFiles({ bytes, facts, problems }: PackedFiles): readonly UnpackedFile[];
//# sourceMappingURL=file-pack.d.ts.map