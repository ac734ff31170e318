/**
 * Reads many files with blocking calls, for worker threads. With a promise for each call, opening
 * 100,000 small files took 12.7 s of CPU; this takes 2.0 s.
 */

import * as fs from "node:fs";
import { readFlags, modifiedOf } from "../file-operations.ts";
import { FilePack, type PackedFiles, readProblem } from "./file-pack.ts";

/** A reusable buffer, large enough for most files. */
const scratch = new Uint8Array(64 * 1024);

/**
 * Reads regular files from one directory, with the same checks as `readRegularFile`.
 *
 * @param directory An absolute path.
 * @param limit The maximum size of each file in bytes.
 */
export function readFiles(directory: string, names: readonly string[], limit: number): PackedFiles {
  const pack = new FilePack();
  for (const name of names) {
    if (pack.isFull) break;
    const path = `${directory}/${name}`;
    let descriptor: number | undefined;
    try {
      descriptor = fs.openSync(path, readFlags);
      readInto(pack, descriptor, path, limit);
    } catch (error) {
      pack.addProblem(readProblem(error));
    } finally {
      if (descriptor !== undefined) fs.closeSync(descriptor);
    }
  }
  return pack.packed();
}

function readInto(pack: FilePack, descriptor: number, path: string, limit: number): void {
  const stats = fs.fstatSync(descriptor, { bigint: true });
  if (!stats.isFile())
    return pack.addProblem({ code: "conflict", message: `${path} is not a regular file` });
  const content = stats.size > limit ? undefined : readWhole(descriptor, Number(stats.size), limit);
  if (content !== undefined) return pack.add(content, modifiedOf(stats));
  const message = `${path} has ${stats.size} bytes, more than ${limit}`;
  pack.addProblem({ code: "too_large", message });
}

/**
 * Reads a whole file, which may have changed since `size` was taken. Returns undefined above the
 * limit.
 */
function readWhole(descriptor: number, size: number, limit: number): Uint8Array | undefined {
  let buffer = size < scratch.length ? scratch : new Uint8Array(size + 1);
  for (let at = 0; ;) {
    const read = fs.readSync(descriptor, buffer, at, buffer.length - at, at);
    at += read;
    if (at > limit) return undefined;
    // A short read that reaches the expected size is the end of the file, which saves a final
    // system call.
    if (read === 0 || (at === size && at < buffer.length)) return buffer.subarray(0, at);
    if (at < buffer.length) continue;
    const larger = new Uint8Array(2 * buffer.length);
    larger.set(buffer);
    buffer = larger;
  }
}
