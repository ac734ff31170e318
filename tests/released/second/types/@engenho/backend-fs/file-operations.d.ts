/** Every operation that changes the tree (the lock file is root-lock.ts's own), one by one: the seam where tests record, fail and stop. */
import * as fs from "node:fs";
/** An open file or directory. */
export interface OpenFile {
    readonly path: string;
    readonly descriptor: number;
}
/** What a name stands for. */
export type FoundKind = "a file" | "a directory" | "a symbolic link" | "something else";
/** The operations that writes are made of. None follows a symbolic link at the path's end. */
export interface FileOperations {
    /** What is there; undefined for nothing. */
    look(path: string): Promise<FoundKind | undefined>;
    /** Which file it is, `device:inode`; undefined for nothing. */
    identify(path: string): Promise<string | undefined>;
    /** Makes a file that was not there (EEXIST if it was) and opens it for writing. */
    create(path: string): Promise<OpenFile>;
    openDirectory(path: string): Promise<OpenFile>;
    /** Opens a file that is there, not to be written to. */
    openFile(path: string): Promise<OpenFile>;
    /** Opens a file that is there. */
    openToWrite(path: string): Promise<OpenFile>;
    write(file: OpenFile, bytes: Uint8Array): Promise<void>;
    /** Writes all of it at a position. */
    writeAt(file: OpenFile, bytes: Uint8Array, position: number): Promise<void>;
    truncate(file: OpenFile, length: number): Promise<void>;
    /** Its bytes. */
    lengthOf(file: OpenFile): Promise<number>;
    /** Sets the time of modification, in whole microseconds since 1970; EOVERFLOW if another one is kept. */
    setModified(file: OpenFile, microseconds: number): Promise<void>;
    /** fsync(2), of a directory too. */
    sync(file: OpenFile): Promise<void>;
    /** fdatasync(2): the bytes of a file and its length, but not its times. */
    syncData(file: OpenFile): Promise<void>;
    close(file: OpenFile): Promise<void>;
    rename(from: string, to: string): Promise<void>;
    unlink(path: string): Promise<void>;
    /** `mode` as for mkdir(2), less the umask. */
    makeDirectory(path: string, mode: number): Promise<void>;
    removeDirectory(path: string): Promise<void>;
    /** Removes a directory and all that is in it; one that is not there is no error. */
    removeTree(path: string): Promise<void>;
}
/** The flags of {@link FileOperations.create}. */
export declare const createFlags: number;
/** The flags of {@link FileOperations.openToWrite}. */
export declare const writeFlags: number;
/** The flags of {@link FileOperations.openFile}: a fifo in its place does not hang. */
export declare const fileFlags: number;
/** The flags of {@link FileOperations.openDirectory}. */
export declare const directoryFlags: number;
/** The operating system's own. */
export declare const fileOperations: FileOperations;
/** What stat(2) says, in a word. */
export declare function kindOf(found: fs.Stats): FoundKind;
/** What tells a file from any other that is there at the same time. */
export declare function identityOf({ dev, ino }: fs.BigIntStats): string;
/** In the year 2096, in microseconds: a double of seconds has no microseconds left from 2106 on. */
export declare const latestTime = 4000000000000000;
/** For utimes(2), which cuts off what a double has below a microsecond: the middle of it survives that. */
export declare function secondsOf(microseconds: number): number;
/** The time of modification, in whole microseconds since 1970. */
export declare function modifiedOf({ mtimeNs }: fs.BigIntStats): number;
/** A filesystem cuts off what it cannot keep, and says nothing. */
export declare function assertTaken(found: fs.BigIntStats, microseconds: number): void;
//# sourceMappingURL=file-operations.d.ts.map