/** Reads a regular file of bounded size without following a symbolic link. */

import { lstat, open } from "node:fs/promises";
import { BackendError } from "@engenho/sdk";
import { modifiedOf, readFlags } from "./file-operations.ts";
import { isWindows } from "./windows.ts";

/** The content and mtime of a file. */
export interface FileContent {
  readonly bytes: Uint8Array;
  /** The mtime in whole microseconds since 1970. */
  readonly modified: number;
}

/**
 * Reads a file.
 *
 * @param limit The maximum size in bytes.
 * @throws BackendError `conflict` if it is not a regular file, or `too_large` above the limit.
 *   Otherwise the system error, such as ELOOP for a symbolic link.
 */
export async function readRegularFile(path: string, limit: number): Promise<FileContent> {
  // Windows has no O_NOFOLLOW.
  if (isWindows && (await lstat(path)).isSymbolicLink())
    throw Object.assign(new Error(`${path} is a symbolic link`), { code: "ELOOP" });
  const handle = await open(path, readFlags);
  try {
    const stats = await handle.stat({ bigint: true });
    if (!stats.isFile()) throw new BackendError("conflict", `${path} is not a regular file`);
    if (stats.size > limit) {
      throw new BackendError("too_large", `${path} has ${stats.size} bytes, more than ${limit}`);
    }
    const content = await handle.readFile();
    return {
      bytes: new Uint8Array(content.buffer, content.byteOffset, content.byteLength),
      modified: modifiedOf(stats),
    };
  } finally {
    await handle.close();
  }
}
