/**
 * File operations that use no thread, so that they finish in the order in which they are called.
 */

import { lstatSync, unlinkSync } from "node:fs";
import { setImmediate as nextTurn } from "node:timers/promises";
import { syncFileOperations as blocking } from "../src/commit/sync-file-operations.ts";
import type { FileOperations } from "../src/file-operations.ts";

/** Delays an operation until the next turn of the event loop, then runs it in one step. */
function inNextTurn<Args extends unknown[], Result>(
  operation: (...args: Args) => Promise<Result>,
): (...args: Args) => Promise<Result> {
  return async (...args) => {
    await nextTurn();
    return operation(...args);
  };
}

/**
 * Unlinks the target first, because ext4 flushes a file that is renamed over another. Nothing on
 * this thread can run between the two calls.
 */
const renameWithoutFlush: FileOperations["rename"] = (from, to) => {
  if ([to, from].every((path) => lstatSync(path, { throwIfNoEntry: false })?.isFile()))
    unlinkSync(to);
  return blocking.rename(from, to);
};

/**
 * Real file operations, except that fsync only yields. RecordedDisk decides what survives a power
 * loss.
 */
export const directOperations: FileOperations = {
  entryKind: inNextTurn(blocking.entryKind),
  identify: inNextTurn(blocking.identify),
  create: inNextTurn(blocking.create),
  openDirectory: inNextTurn(blocking.openDirectory),
  openFile: inNextTurn(blocking.openFile),
  openToWrite: inNextTurn(blocking.openToWrite),
  write: inNextTurn(blocking.write),
  writeAt: inNextTurn(blocking.writeAt),
  truncate: inNextTurn(blocking.truncate),
  lengthOf: inNextTurn(blocking.lengthOf),
  setModified: inNextTurn(blocking.setModified),
  sync: () => nextTurn(),
  syncData: () => nextTurn(),
  close: inNextTurn(blocking.close),
  rename: inNextTurn(renameWithoutFlush),
  unlink: inNextTurn(blocking.unlink),
  makeDirectory: inNextTurn(blocking.makeDirectory),
  removeDirectory: inNextTurn(blocking.removeDirectory),
  removeTree: inNextTurn(blocking.removeTree),
};
