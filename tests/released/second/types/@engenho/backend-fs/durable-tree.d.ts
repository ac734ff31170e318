/** Changes to the files below a root, each durable once it resolves and nothing outside ever touched. */
import { type StoreFailedError } from "@engenho/sdk";
import { type Change, type CommitResult } from "./commit/commit-batch.ts";
import { type Append } from "./commit/append-records.ts";
import { type CommitStatistics } from "./commit/group-commit.ts";
import { type Landmark } from "./commit/inside-root.ts";
import type { NewFile } from "./commit/job.ts";
import type { FileContent } from "./read-regular-file.ts";
import type { TreeReader } from "./reading/tree-reader.ts";
import type { Disk } from "./disk.ts";
/**
 * The tree below a root. Paths are relative to it, with `/`. Every parent is looked at before it is
 * used, so that no symbolic link leads out of the root.
 *
 * Errors: `BackendError` with the true outcome; `StoreFailedError` after a failed fsync, and from then on.
 */
export declare class DurableTree {
    #private;
    readonly root: string;
    /**
     * @param root Absolute, and no symbolic link.
     * @param syncs Whether changes must survive a loss of power.
     * @param landmark Once this is another file, every write fails for good.
     * @param isAlone Whether nobody else makes directories here.
     */
    constructor(root: string, { operations, makeRunner }: Disk, syncs: boolean, landmark?: Landmark, isAlone?: boolean);
    /** Whether changes survive a loss of power. */
    get syncs(): boolean;
    get statistics(): Readonly<CommitStatistics>;
    /** Where a path lies for the system, and for messages. */
    absolute(path: string): string;
    /** What reads the tree, in threads. */
    get reader(): TreeReader;
    /** The content of a file, and what goes wrong, as `readRegularFile`. */
    readFile(path: string, limit: number): Promise<FileContent>;
    /** Makes a change, together with those that others ask for meanwhile. No two of one file at once. */
    commit(change: Change): Promise<void>;
    /**
     * Adds records of changes to a file, once the changes can be made: their directories are there, and nothing stands in
     * their way. What was asked for before may be on its way. Undefined if none was added: {@link appendAlone} tells why.
     */
    appendBehind<R>(append: Append<R>): Promise<CommitResult | undefined>;
    /** The same for those changes that can be made, once nothing is on its way. Gives an error for each of the others. */
    appendAlone<R>(append: Append<R>): Promise<CommitResult>;
    /** Writes new files and fsyncs them; their entries in the directory are the caller's to fsync. */
    createFiles(files: readonly NewFile[]): Promise<void>;
    /** Moves a file, over what is there; both directories are fsynced. */
    moveFile(from: string, to: string): Promise<void>;
    /** Removes files; ones that are not there are no error. */
    removeFiles(paths: readonly string[]): Promise<void>;
    /** A rename whose directories the caller fsyncs; false if the source is not there. */
    renameIfThere(from: string, to: string): Promise<boolean>;
    /** Which file is there, as `device:inode`; undefined for none. */
    identify(path: string): Promise<string | undefined>;
    /** Sets the time of modification of a file, in microseconds. */
    setModified(path: string, microseconds: number, { syncs }: {
        readonly syncs: boolean;
    }): Promise<void>;
    /** fsyncs a file; its names are the caller's to fsync. */
    syncFile(path: string): Promise<void>;
    /** fsyncs directories. */
    syncDirectories(directories: Iterable<string>): Promise<void>;
    /** Makes the directories that paths lie in, each durable in its parent; `conflict` if no file may stand there. */
    makeParents(paths: readonly string[]): Promise<void>;
    /** Whether a directory is there; `conflict` if it or one that it lies in is anything else. */
    hasDirectory(directory: string): Promise<boolean>;
    /** Whether a file is there, its directory given; `conflict` if it is anything but a regular file. */
    hasFile(path: string): Promise<boolean>;
    /** Makes a directory empty, new if need be. */
    clearDirectory(directory: string): Promise<void>;
    /** Removes a directory and all that is in it. */
    removeDirectory(directory: string): Promise<void>;
    /** Has a thread at hand; without one there is no store. */
    begin(): Promise<void>;
    /** Ends the threads and leaves the tree as it is. Never throws. */
    abandon(): Promise<void>;
    /** Ends what works on the tree, and removes the directory of temporary files unless something is in it. Never throws. */
    leave(): Promise<void>;
    /** Throws once an fsync has failed: what asks has not begun. */
    assertSound(): void;
    /** Makes a failure final: every later change throws it. Gives that of what was under way. */
    fail(message: string, cause: unknown): StoreFailedError;
}
//# sourceMappingURL=durable-tree.d.ts.map