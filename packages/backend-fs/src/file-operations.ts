/** The primitive file operations. Tests replace them to record, fail or pause each step. */

import * as fs from "node:fs";
import { lstat, mkdir, rename, rm, rmdir, unlink } from "node:fs/promises";
import { promisify } from "node:util";
import { errnoOf } from "./errno.ts";
import { isWindows, timeStep, whenNotInUse } from "./windows.ts";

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
  create(path: string, mode: number): Promise<OpenFile>;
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

const { O_CREAT, O_DIRECTORY, O_EXCL, O_NOFOLLOW, O_NONBLOCK, O_RDONLY, O_RDWR, O_WRONLY } =
  fs.constants;

/** The flags of {@link FileOperations.create}. */
export const createFlags: number = O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW;
/** The flags of {@link FileOperations.openToWrite}. */
export const writeFlags: number = O_WRONLY | O_NOFOLLOW | O_NONBLOCK;
/** The flags for reading a file. `O_NONBLOCK` prevents hanging on a FIFO. */
export const readFlags: number = O_RDONLY | O_NOFOLLOW | O_NONBLOCK;
/** The flags of {@link FileOperations.openFile}. Windows requires write access for its purposes. */
export const fileFlags: number = isWindows ? O_RDWR : readFlags;
/** The flags of {@link FileOperations.openDirectory}. */
export const directoryFlags: number = O_RDONLY | O_DIRECTORY | O_NOFOLLOW;

const open = promisify(fs.open);
const sync = promisify(fs.fsync);
const syncData = promisify(fs.fdatasync);
const close = promisify(fs.close);
const setTimes = promisify(fs.futimes);
const stat = promisify(fs.fstat);
const truncate = promisify(fs.ftruncate);
const write = promisify(fs.write);
const writeFile = promisify(fs.writeFile);

/** Asynchronous implementations, which use Node's thread pool. */
export const fileOperations: FileOperations = {
  async entryKind(path) {
    try {
      return kindOf(await lstat(path));
    } catch (error) {
      return nothingIfMissing(error);
    }
  },
  async identify(path) {
    try {
      return identityOf(await lstat(path, { bigint: true }));
    } catch (error) {
      return nothingIfMissing(error);
    }
  },
  async create(path, mode) {
    return { path, descriptor: await open(path, createFlags, mode) };
  },
  async openDirectory(path) {
    return { path, descriptor: await open(path, directoryFlags) };
  },
  async openFile(path) {
    return { path, descriptor: await open(path, fileFlags) };
  },
  async openToWrite(path) {
    return { path, descriptor: await open(path, writeFlags) };
  },
  async writeAt(file, bytes, position) {
    for (let at = 0; at < bytes.length;) {
      const { bytesWritten } = await write(
        file.descriptor,
        bytes,
        at,
        bytes.length - at,
        position + at,
      );
      at += bytesWritten;
    }
  },
  truncate: (file, length) => truncate(file.descriptor, length),
  lengthOf: async (file) => (await stat(file.descriptor)).size,
  async write(file, bytes) {
    await writeFile(file.descriptor, bytes);
  },
  async setModified(file, microseconds) {
    const seconds = secondsOf(microseconds);
    await setTimes(file.descriptor, seconds, seconds);
    assertModified(await stat(file.descriptor, { bigint: true }), microseconds);
  },
  sync: (file) => sync(file.descriptor),
  syncData: (file) => syncData(file.descriptor),
  close: (file) => close(file.descriptor),
  rename: (from, to) => whenNotInUse(() => rename(from, to)),
  unlink: (path) => whenNotInUse(() => unlink(path)),
  async makeDirectory(path, mode) {
    await mkdir(path, { mode });
  },
  removeDirectory: rmdir,
  async removeTree(path) {
    await rm(path, { recursive: true, force: true });
  },
};

/** The entry type in a stat result. */
export function kindOf(found: fs.Stats): FoundKind {
  if (found.isFile()) return "a file";
  if (found.isDirectory()) return "a directory";
  return found.isSymbolicLink() ? "a symbolic link" : "something else";
}

/** The `device:inode` pair, which is unique among existing files. */
export function identityOf({ dev, ino }: fs.BigIntStats): string {
  return `${dev}:${ino}`;
}

/** Returns undefined for ENOENT and rethrows any other error. */
function nothingIfMissing(error: unknown): undefined {
  if (errnoOf(error) === "ENOENT") return undefined;
  throw error;
}

/**
 * The latest supported mtime in microseconds (year 2096). From 2106 on, seconds in a double lose
 * microsecond precision.
 */
export const latestTime = 4_000_000_000_000_000;

/** The first mtime from `microseconds` on that can be stored exactly. */
export function storableTime(microseconds: number): number {
  return Math.ceil(microseconds / timeStep) * timeStep;
}

/**
 * Converts microseconds to seconds for utimes(2). Adding half a microsecond protects against
 * truncation, except on Windows, which rounds.
 */
export function secondsOf(microseconds: number): number {
  return (isWindows ? microseconds : microseconds + 0.5) / 1e6;
}

/** The mtime in whole microseconds since 1970. */
export function modifiedOf({ mtimeNs }: fs.BigIntStats): number {
  return Number(mtimeNs / 1000n);
}

/**
 * Checks that an mtime was stored exactly. Filesystems silently round or clamp values that they
 * cannot represent.
 */
export function assertModified(found: fs.BigIntStats, microseconds: number): void {
  if (modifiedOf(found) === microseconds) return;
  throw Object.assign(new Error("the filesystem stored a different modification time"), {
    code: "EOVERFLOW",
  });
}
