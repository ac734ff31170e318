/** Temporary directories that are removed when the process exits, at the latest. */

import {
  chmodSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  unlinkSync,
} from "node:fs";
import { rm, rmdir, unlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join, resolve } from "node:path";
import { CannotRunError } from "../../subject/cannot-run-error.ts";

/** More than twice the climb of any name, because a path may have a name twice. */
const enclosureDepth = 10;

const present = new Set<string>();

/** Creates an empty directory synchronously and returns its real path. */
export function makeTemporaryDirectory(): string {
  return remember(makeInTemporary("conformance-"));
}

/** Creates an empty directory whose path is that of another temporary directory plus an ending. */
export function makeRelatedDirectory(original: string, ending: string): string {
  mkdirSync(original + ending, { mode: 0o700 });
  return remember(original + ending);
}

/**
 * Creates an empty directory for absolute names to lead to. A backend may cut a name short, so the
 * path passes through as few of the user's directories as possible, whatever TMPDIR is.
 */
export function makeShortDirectory(): string {
  if (process.platform === "win32") return makeTemporaryDirectory();
  try {
    return remember(mkdtempSync("/tmp/conformance-"));
  } catch {
    return makeTemporaryDirectory();
  }
}

/**
 * Creates an empty directory deep inside another, its enclosure, which is removed with it. Both
 * have the same name, so that the path alone tells a later run what to remove.
 */
export function makeEnclosedDirectory(mode: number = 0o700): string {
  const enclosure = makeInTemporary("conformance-");
  const directory = remember(join(enclosure, "d/".repeat(enclosureDepth - 1), basename(enclosure)));
  mkdirSync(directory, { mode: 0o700, recursive: true });
  chmodSync(directory, mode);
  return directory;
}

function outermost(directory: string): string {
  const enclosure = resolve(directory, "../".repeat(enclosureDepth));
  return basename(enclosure) === basename(directory) ? enclosure : directory;
}

function remember(directory: string): string {
  if (present.size === 0) process.once("exit", removeAll);
  present.add(directory);
  return directory;
}

function makeInTemporary(prefix: string): string {
  try {
    return mkdtempSync(join(realpathSync(tmpdir()), prefix));
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    const variable = process.platform === "win32" ? "TEMP" : "TMPDIR";
    const reason = `the suite cannot create its stores in ${tmpdir()} (${code})`;
    throw new CannotRunError(`${reason}: set ${variable} to a writable directory`, { cause });
  }
}

/** Removes a temporary directory and its contents. */
export async function removeTemporaryDirectory(directory: string): Promise<void> {
  const top = outermost(directory);
  try {
    // A subject may have put a link in its place.
    if (lstatSync(top).isDirectory()) await removeTree(top);
    else unlinkSync(top);
  } catch {
    // Something may still be writing there. The retries are for ENOTEMPTY and EBUSY.
    await rm(top, { recursive: true, force: true, maxRetries: 5, retryDelay: 20 });
  }
  releaseDirectory(directory);
}

/** Leaves the directory in place when this process exits. */
export function releaseDirectory(directory: string): void {
  present.delete(directory);
  if (present.size === 0) process.off("exit", removeAll);
}

/**
 * Much cheaper than `rm`, which sends each file to the thread pool twice. Unlinking is asynchronous
 * because freeing blocks can wait for the disk, which would stall every other check.
 */
async function removeTree(directory: string): Promise<void> {
  const removals = readdirSync(directory, { withFileTypes: true }).map((entry) => {
    const path = join(directory, entry.name);
    return entry.isDirectory() ? removeTree(path) : unlink(path);
  });
  await Promise.all(removals);
  await rmdir(directory);
}

function removeAll(): void {
  for (const directory of present) {
    try {
      rmSync(outermost(directory), { recursive: true, force: true });
    } catch {
      // The process is exiting, so the error cannot be reported.
    }
  }
}
