/** Copies an open store's files, to get what a crash would leave on disk. */

import {
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { secondsOf } from "./file-operations.ts";

/**
 * Copies a tree as it is at one instant. The copy blocks the event loop, so the store starts no new
 * write. Writes that its threads have already begun continue, so the copy is repeated until the
 * tree has not changed during it.
 */
export function copyAtOneInstant(from: string, to: string): void {
  for (;;) {
    rmSync(to, { recursive: true, force: true });
    const before = fingerprint(from);
    try {
      copyTree(from, to);
    } catch (error) {
      if (before !== undefined && fingerprint(from) === before) throw error;
      continue;
    }
    if (before !== undefined && fingerprint(from) === before) return;
  }
}

/**
 * Keeps modification times to the microsecond, because revisions are stored in them. `fs.cp` rounds
 * them.
 */
export function copyTree(from: string, to: string): void {
  mkdirSync(to, { mode: statSync(from).mode });
  for (const entry of readdirSync(from, { withFileTypes: true })) {
    const source = join(from, entry.name);
    const target = join(to, entry.name);
    if (entry.isDirectory()) {
      copyTree(source, target);
    } else if (entry.isSymbolicLink()) {
      symlinkSync(readlinkSync(source), target);
    } else {
      // copyFileSync truncates its target, which makes ext4 flush every copy.
      writeFileSync(target, readFileSync(source), { mode: statSync(source).mode });
      const seconds = secondsOf(Number(statSync(source, { bigint: true }).mtimeNs / 1_000n));
      utimesSync(target, seconds, seconds);
    }
  }
}

/** Returns undefined if a directory below the root disappeared during the scan. */
function fingerprint(root: string): string | undefined {
  let paths: string[];
  try {
    paths = readdirSync(root, { recursive: true, encoding: "utf8" }).sort();
  } catch (error) {
    const { code, path } = error as NodeJS.ErrnoException;
    if (code === "ENOENT" && path !== root) return undefined;
    throw error;
  }
  const lines = paths.map((path) => {
    const stats = lstatSync(join(root, path), { bigint: true, throwIfNoEntry: false });
    return `${path} ${stats?.ino} ${stats?.size} ${stats?.mtimeNs}`;
  });
  return lines.join("\n");
}
