/** Durable modifications of the files below a root. Nothing outside the root is ever touched. */
import { type StoreFailedError } from "@engenho/sdk";
import { type Change, type CommitResult } from "./commit/commit-batch.ts";
import { type Append } from "./commit/append-records.ts";
import { type CommitStatistics } from "./commit/group-commit.ts";
import { type Sentinel } from "./commit/inside-root.ts";
import type { NewFile } from "./commit/job.ts";
import type { FileContent } from "./read-regular-file.ts";
import type { TreeReader } from "./reading/tree-reader.ts";
import type { Disk } from "./disk.ts";
/**
 * The tree below a root. Paths are relative to it and use `/`. Every parent directory is checked
 * before use, so that no symbolic link leads outside the root.
 *
 * Methods throw a `BackendError` with an accurate outcome. After a failed fsync they all throw
 * `StoreFailedError`.
 */
export declare class DurableTree {
    #private;
    readonly root: string;
    /**
     * @param root An absolute path that is not a symbolic link.
     * @param syncs Whether changes must survive a power loss.
     * @param sentinel If this file is replaced, every later write fails.
     * @param isSoleWriter Whether this store is the only writer below the root.
     */
    constructor(root: string, { operations, makeRunner }: Disk, syncs: boolean, sentinel?: Sentinel, isSoleWriter?: boolean);
    /** Whether changes survive a power loss. */
    get syncs(): boolean;
    get statistics(): Readonly<CommitStatistics>;
    /** The absolute path of a path below the root. */
    absolute(path: string): string;
    /** Lists and reads files on the worker threads. */
    get reader(): TreeReader;
    /** Reads a file. Results and errors are those of `readRegularFile`. */
    readFile(path: string, limit: number): Promise<FileContent>;
    /**
     * Commits a change in a batch with concurrent ones. Two changes to one file must not be in flight
     * together.
     */
    commit(change: Change): Promise<void>;
    /**
     * Commits changes to distinct files as one batch, which uses one thread. Returns an error or
     * undefined for each.
     */
    commitTogether(changes: readonly Change[]): Promise<CommitResult["errors"]>;
    /**
     * Appends change records after creating their directories and checking their target paths.
     * Earlier appends may still be in flight. Returns undefined if nothing was appended; use
     * {@link appendExclusive} then.
     */
    appendPipelined<R>(append: Append<R>): Promise<CommitResult | undefined>;
    /**
     * Appends the records of the changes that are not blocked, and returns an error for each of the
     * others. No other append may be in flight.
     */
    appendExclusive<R>(append: Append<R>): Promise<CommitResult>;
    /** Creates and fsyncs files. The caller must fsync their directories. */
    createFiles(files: readonly NewFile[]): Promise<void>;
    /** Renames a file, replacing any existing one, and fsyncs both directories. */
    moveFile(from: string, to: string): Promise<void>;
    /** Removes files durably. A missing file is not an error. */
    removeFiles(paths: readonly string[]): Promise<void>;
    /**
     * Renames a file, or returns false if the source is missing. The caller must fsync the
     * directories.
     */
    renameIfThere(from: string, to: string): Promise<boolean>;
    /** Returns `device:inode` for a path, or undefined if it does not exist. */
    identify(path: string): Promise<string | undefined>;
    /** Sets a file's mtime, in microseconds. */
    setModified(path: string, microseconds: number, { syncs }: {
        readonly syncs: boolean;
    }): Promise<void>;
    /** Fsyncs a file. The caller must fsync its directories. */
    syncFile(path: string): Promise<void>;
    /** Fsyncs directories, if the tree is configured to sync. */
    syncDirectories(directories: Iterable<string>): Promise<void>;
    /**
     * Creates the parent directories of `paths` durably. Throws `conflict` if something blocks a
     * path.
     */
    makeParents(paths: readonly string[]): Promise<void>;
    /** Whether a directory exists. Throws `conflict` if it or an ancestor is not a directory. */
    hasDirectory(directory: string): Promise<boolean>;
    /**
     * Whether a file exists in an already checked directory. Throws `conflict` if it is not a regular
     * file.
     */
    hasFile(path: string): Promise<boolean>;
    /** Replaces a directory with an empty one, or creates it. */
    clearDirectory(directory: string): Promise<void>;
    /** Removes a directory recursively. */
    removeDirectory(directory: string): Promise<void>;
    /** Starts the first worker thread, so that opening fails early if none can start. */
    begin(): Promise<void>;
    /** Stops the worker threads without touching the tree. Never throws. */
    abandon(): Promise<void>;
    /** Stops the worker threads and removes the temporary directory if it is empty. Never throws. */
    leave(): Promise<void>;
    /** Throws, with outcome `none`, if the store has failed. */
    assertNotFailed(): void;
    /**
     * Fails the store permanently: every later change throws. Returns the error for the operation in
     * flight.
     */
    fail(message: string, cause: unknown): StoreFailedError;
}
//# sourceMappingURL=durable-tree.d.ts.map