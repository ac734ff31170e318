/** The primitive file operations. Tests replace them to record, fail or pause each step. */
import * as fs from "node:fs";
/** An open file or directory. */
export interface OpenFile {
    readonly path: string;
    readonly descriptor: number;
}
/** The type of a directory entry, worded for use in messages. */
export type FoundKind = "a file" | "a directory" | "a symbolic link" | "something else";
/**
 * The operations that writes are built from. None follows a symbolic link in the last path
 * component.
 */
export interface FileOperations {
    /** The type of the entry at a path, or undefined if there is none. */
    entryKind(path: string): Promise<FoundKind | undefined>;
    /** Returns `device:inode`, or undefined if the path does not exist. */
    identify(path: string): Promise<string | undefined>;
    /** Creates a file and opens it for writing. Fails with EEXIST if it exists. */
    create(path: string): Promise<OpenFile>;
    openDirectory(path: string): Promise<OpenFile>;
    /** Opens an existing file to fsync it or to set its mtime. */
    openFile(path: string): Promise<OpenFile>;
    /** Opens an existing file for writing. */
    openToWrite(path: string): Promise<OpenFile>;
    write(file: OpenFile, bytes: Uint8Array): Promise<void>;
    /** Writes all bytes at an offset. */
    writeAt(file: OpenFile, bytes: Uint8Array, position: number): Promise<void>;
    truncate(file: OpenFile, length: number): Promise<void>;
    /** The size of the file in bytes. */
    lengthOf(file: OpenFile): Promise<number>;
    /**
     * Sets the mtime, in whole microseconds since 1970. Fails with EOVERFLOW if the filesystem stores
     * a different value.
     */
    setModified(file: OpenFile, microseconds: number): Promise<void>;
    /** fsync(2) on a file or directory. */
    sync(file: OpenFile): Promise<void>;
    /** fdatasync(2): flushes a file's data and size, but not its timestamps. */
    syncData(file: OpenFile): Promise<void>;
    close(file: OpenFile): Promise<void>;
    rename(from: string, to: string): Promise<void>;
    unlink(path: string): Promise<void>;
    /** mkdir(2). The umask applies to `mode`. */
    makeDirectory(path: string, mode: number): Promise<void>;
    removeDirectory(path: string): Promise<void>;
    /** Removes a directory recursively. A missing directory is not an error. */
    removeTree(path: string): Promise<void>;
}
/** The flags of {@link FileOperations.create}. */
export declare const createFlags: number;
/** The flags of {@link FileOperations.openToWrite}. */
export declare const writeFlags: number;
/** The flags for reading a file. `O_NONBLOCK` prevents hanging on a FIFO. */
export declare const readFlags: number;
/** The flags of {@link FileOperations.openFile}. Windows requires write access for its purposes. */
export declare const fileFlags: number;
/** The flags of {@link FileOperations.openDirectory}. */
export declare const directoryFlags: number;
/** Asynchronous implementations, which use Node's thread pool. */
export declare const fileOperations: FileOperations;
/** The entry type in a stat result. */
export declare function kindOf(found: fs.Stats): FoundKind;
/** The `device:inode` pair, which is unique among existing files. */
export declare function identityOf({ dev, ino }: fs.BigIntStats): string;
/**
 * The latest supported mtime in microseconds (year 2096). From 2106 on, seconds in a double lose
 * microsecond precision.
 */
export declare const latestTime = 4000000000000000;
/** The first mtime from `microseconds` on that can be stored exactly. */
export declare function storableTime(microseconds: number): number;
/**
 * Converts microseconds to seconds for utimes(2). Adding half a microsecond protects against
 * truncation, except on Windows, which rounds.
 */
export declare function secondsOf(microseconds: number): number;
/** The mtime in whole microseconds since 1970. */
export declare function modifiedOf({ mtimeNs }: fs.BigIntStats): number;
/**
 * Checks that an mtime was stored exactly. Filesystems silently round or clamp values that they
 * cannot represent.
 */
export declare function assertModified(found: fs.BigIntStats, microseconds: number): void;
//# sourceMappingURL=file-operations.d.ts.map