/** Directories on a real disk, because the system's temporary directory may be in memory. */

import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join, resolve } from "node:path";

const made: string[] = [];

/**
 * Creates an empty directory that is removed only when the process exits. Removing files slows a
 * filesystem for minutes: ext4 without a journal skips recently freed inodes, which raised file
 * creation from 0.03 to 0.7 ms.
 */
export function makeDirectory(): string {
  const parent = resolve("reports");
  mkdirSync(parent, { recursive: true });
  if (made.length === 0) process.once("exit", removeAll);
  const directory = mkdtempSync(join(parent, "bench-fs-"));
  made.push(directory);
  return directory;
}

function removeAll(): void {
  for (const directory of made) rmSync(directory, { recursive: true, force: true });
}
