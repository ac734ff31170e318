/** Reads a whole regular file of any size. */

import { constants, type Stats } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { CatalogSnapshotError } from "../codec/catalog-snapshot-error.ts";
import { ioError } from "./file-error.ts";

/** The file operations used here. Tests replace them to simulate files too large for their disk. */
export interface ReadableFile extends Pick<FileHandle, "close"> {
  stat(): Promise<Pick<Stats, "isFile" | "size">>;
  /** Reads the next bytes of the file into the start of `into`. */
  read(into: Uint8Array): Promise<{ readonly bytesRead: number }>;
}

/**
 * The number of bytes per read. One read returns less than 2 GiB, which is also the limit of
 * readFile().
 */
const pieceLength = 2 ** 30;

/** @throws CatalogSnapshotError `io` if the path is missing, unreadable or not a regular file. */
export async function readFileWhole(
  path: string,
  openFile: (path: string, flags: number) => Promise<ReadableFile> = open,
): Promise<Uint8Array> {
  const { O_NONBLOCK, O_RDONLY } = constants;
  try {
    const file = await openFile(path, O_RDONLY | O_NONBLOCK); // opening a FIFO would otherwise block
    try {
      return await readWhole(file);
    } finally {
      await file.close();
    }
  } catch (error) {
    throw ioError(error, "read it");
  }
}

async function readWhole(file: ReadableFile): Promise<Uint8Array> {
  const stats = await file.stat();
  if (!stats.isFile()) throw new CatalogSnapshotError("io", "cannot read it: it is not a file");
  const content = new Uint8Array(stats.size);
  let length = 0;
  while (length < content.length) {
    const { bytesRead } = await file.read(content.subarray(length, length + pieceLength));
    if (bytesRead === 0) break; // the file was truncated during the read
    length += bytesRead;
  }
  return content.subarray(0, length);
}
