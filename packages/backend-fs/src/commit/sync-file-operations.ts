/** Blocking implementations of the file operations, for worker threads. */

import * as fs from "node:fs";
import {
  assertModified,
  createFlags,
  directoryFlags,
  fileFlags,
  type FileOperations,
  identityOf,
  kindOf,
  secondsOf,
  writeFlags,
} from "../file-operations.ts";
import { whenNotInUse } from "../windows.ts";

/** Constructing an ENOENT error costs more than the system call. */
const absentIsNoError = { throwIfNoEntry: false } as const;

/**
 * Each call completes before it returns. On a worker thread this takes a third of the time of the
 * asynchronous calls.
 */
export const syncFileOperations: FileOperations = {
  async entryKind(path) {
    const found = fs.lstatSync(path, absentIsNoError);
    return found && kindOf(found);
  },
  async identify(path) {
    const found = fs.lstatSync(path, { bigint: true, ...absentIsNoError });
    return found && identityOf(found);
  },
  async create(path, mode) {
    return { path, descriptor: fs.openSync(path, createFlags, mode) };
  },
  async openDirectory(path) {
    return { path, descriptor: fs.openSync(path, directoryFlags) };
  },
  async openFile(path) {
    return { path, descriptor: fs.openSync(path, fileFlags) };
  },
  async openToWrite(path) {
    return { path, descriptor: fs.openSync(path, writeFlags) };
  },
  async writeAt(file, bytes, position) {
    for (let at = 0; at < bytes.length;) {
      at += fs.writeSync(file.descriptor, bytes, at, bytes.length - at, position + at);
    }
  },
  async truncate(file, length) {
    fs.ftruncateSync(file.descriptor, length);
  },
  async lengthOf(file) {
    return fs.fstatSync(file.descriptor).size;
  },
  async write(file, bytes) {
    fs.writeFileSync(file.descriptor, bytes);
  },
  async setModified(file, microseconds) {
    const seconds = secondsOf(microseconds);
    fs.futimesSync(file.descriptor, seconds, seconds);
    assertModified(fs.fstatSync(file.descriptor, { bigint: true }), microseconds);
  },
  async sync(file) {
    fs.fsyncSync(file.descriptor);
  },
  async syncData(file) {
    fs.fdatasyncSync(file.descriptor);
  },
  async close(file) {
    fs.closeSync(file.descriptor);
  },
  rename: (from, to) => whenNotInUse(() => fs.renameSync(from, to)),
  unlink: (path) => whenNotInUse(() => fs.unlinkSync(path)),
  async makeDirectory(path, mode) {
    fs.mkdirSync(path, { mode });
  },
  async removeDirectory(path) {
    fs.rmdirSync(path);
  },
  async removeTree(path) {
    fs.rmSync(path, { recursive: true, force: true });
  },
};
