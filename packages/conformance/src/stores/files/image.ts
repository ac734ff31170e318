/** Reads a store's files into memory, and puts them back. */

import {
  type BigIntStats,
  chmodSync,
  lstatSync,
  lutimesSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import type { StorePlace } from "../../subject/store-place.ts";

export interface ImageEntry {
  readonly type: "file" | "directory" | "link";
  /** A file's content, or a link's target. */
  readonly bytes: Buffer;
  readonly mode: number;
  readonly mtimeNs: bigint;
}

/** Entries by their relative paths. A directory comes before its contents. */
export type Image = ReadonlyMap<string, ImageEntry>;

export type Listing = ReadonlyMap<string, BigIntStats>;

/** Does not follow links. Leaves out what vanishes meanwhile. */
export function listFiles({ directory, mark }: StorePlace): Listing {
  const listing = new Map<string, BigIntStats>();
  const visit = (path: string): void => {
    const stats = lstatSync(join(directory, path), { bigint: true, throwIfNoEntry: false });
    if (stats === undefined) return;
    listing.set(path, stats);
    if (!stats.isDirectory()) return;
    for (const name of namesIn(join(directory, path))) visit(join(path, name));
  };
  for (const name of namesIn(directory)) if (name.includes(mark)) visit(name);
  return listing;
}

/** The total size of the regular files. */
export function bytesIn(listing: Listing): number {
  const files = [...listing.values()].filter((stats) => stats.isFile());
  return files.reduce((sum, { size }) => sum + Number(size), 0);
}

/** Nothing may write to the store meanwhile. */
export function readImage(place: StorePlace): Image {
  const image = new Map<string, ImageEntry>();
  for (const [name, stats] of listFiles(place)) {
    const path = join(place.directory, name);
    const details = { mode: Number(stats.mode) & 0o777, mtimeNs: stats.mtimeNs };
    if (stats.isDirectory()) {
      image.set(name, { type: "directory", bytes: Buffer.alloc(0), ...details });
    } else if (stats.isSymbolicLink()) {
      image.set(name, { type: "link", bytes: readlinkSync(path, "buffer"), ...details });
    } else if (stats.isFile()) {
      // The suite itself may have made it unreadable.
      const isUnreadable = (details.mode & 0o400) === 0;
      if (isUnreadable) chmodSync(path, details.mode | 0o400);
      image.set(name, { type: "file", bytes: readFileSync(path), ...details });
      if (isUnreadable) chmodSync(path, details.mode);
    }
  }
  return image;
}

/** Replaces the files of a closed store. They keep their paths, which a store may have recorded. */
export function writeImage({ directory, mark }: StorePlace, image: Image): void {
  for (const name of namesIn(directory)) {
    if (name.includes(mark)) rmSync(join(directory, name), { recursive: true, force: true });
  }
  for (const [name, { type, bytes, mode, mtimeNs }] of image) {
    const path = join(directory, name);
    if (type === "directory") {
      mkdirSync(path, { mode });
    } else if (type === "link") {
      symlinkSync(bytes, path);
    } else {
      writeFileSync(path, bytes, { mode });
      // The half keeps the microsecond from being rounded down.
      const seconds = (Number(mtimeNs / 1_000n) + 0.5) / 1e6;
      utimesSync(path, seconds, seconds);
    }
  }
}

/** Opens no file, so the store may be open: a POSIX lock would end with any descriptor. */
export function backdateFiles(place: StorePlace, milliseconds: number): void {
  const time = new Date(Date.now() - milliseconds);
  for (const name of listFiles(place).keys()) {
    try {
      lutimesSync(join(place.directory, name), time, time);
    } catch {
      // The store has removed the file meanwhile, or the file is its server's.
    }
  }
}

function namesIn(directory: string): readonly string[] {
  try {
    return readdirSync(directory).sort();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // A plugin's key may only look like a path.
    if (code === "ENOENT" || code === "ENOTDIR" || code === "ENAMETOOLONG") return [];
    throw error;
  }
}
