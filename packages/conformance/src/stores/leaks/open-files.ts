/** Finds the files that this process still has open, and how many it may open. */

import { existsSync, readdirSync, readFileSync, readlinkSync } from "node:fs";
import { relative, sep } from "node:path";

const descriptors = "/proc/self/fd";

/** The suite's concurrent writes need up to this many descriptors. */
const neededDescriptors = 1_024;

/** One line for the report if this system hides open files, as macOS and Windows do. */
export function openFileGaps(): readonly string[] {
  const isVisible = process.platform === "linux" && existsSync(descriptors);
  return isVisible ? [] : ["files that stay open after close(): needs Linux's /proc"];
}

/** If a failure names EMFILE and the limit is too low for the suite, says that in one line. */
export function lowFileLimit(failure: string): string | undefined {
  if (!/\bEMFILE\b/.test(failure)) return undefined;
  const limits = attempt(() => readFileSync("/proc/self/limits", "latin1")) ?? "";
  const limit = Number(/^Max open files +(\d+)/m.exec(limits)?.[1] ?? Infinity);
  if (limit >= neededDescriptors) return undefined;
  return `this process may open only ${limit} files (EMFILE): run ulimit -n ${neededDescriptors}`;
}

/** Returns the open files as paths relative to the directory. Empty on systems without /proc. */
export function openFilesBelow(directory: string): string[] {
  const names = attempt(() => readdirSync(descriptors)) ?? [];
  return names.flatMap((name) => {
    // The descriptor that listed the directory is gone by now.
    const path = attempt(() => readlinkSync(`${descriptors}/${name}`));
    const isBelow = path !== undefined && (path === directory || path.startsWith(directory + sep));
    return isBelow ? [relative(directory, path) || "."] : [];
  });
}

function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
