/** Checks paths below a root before they are used, so that no symbolic link leads outside it. */

import { posix } from "node:path";
import type { FileOperations, FoundKind } from "../file-operations.ts";
import { treeError, TreeError, type TreeProblem } from "./tree-problem.ts";

/** A root directory and the file operations used on it. Paths below it are relative and use `/`. */
export interface Place {
  /** An absolute path that is not a symbolic link. */
  readonly root: string;
  readonly operations: FileOperations;
  /** Used to detect that the root was replaced. Without it, there is no such check. */
  readonly sentinel?: Sentinel | undefined;
}

/** A file that identifies an open root: if its inode changes, the root was replaced. */
export interface Sentinel {
  readonly path: string;
  /** The result of {@link FileOperations.identify} when the root was opened. */
  readonly identity: string | undefined;
}

/**
 * Returns a problem if the root was moved or removed since it was opened. The directory now at that
 * path may belong to another handle.
 */
export async function checkRootReplaced(place: Place): Promise<TreeProblem | undefined> {
  const { root, operations, sentinel } = place;
  if (sentinel === undefined) return undefined;
  const name = absolute(place, sentinel.path);
  const found = await operations.identify(name).catch((error: unknown) => {
    throw treeError(error, `stat ${name}`);
  });
  if (found !== undefined && found === sentinel.identity) return undefined;
  const message = `the root ${root} is gone: ${sentinel.path} was removed or replaced while the store was open; reopen the store`;
  return { action: `use ${root}`, message, outcome: "none", conflict: message };
}

/** The absolute path of a path below the root. */
export function absolute({ root }: Pick<Place, "root">, path: string): string {
  return path === "." ? root : `${root === "/" ? "" : root}/${path}`;
}

/** Whether a directory exists. Throws a conflict if it or an ancestor is not a directory. */
export async function hasDirectory(place: Place, directory: string): Promise<boolean> {
  if (directory === ".") return true;
  if (!(await hasDirectory(place, posix.dirname(directory)))) return false;
  return isDirectory(place, directory);
}

/** Like {@link hasDirectory}, for a directory whose parent was already checked. */
export function isDirectory(place: Place, directory: string): Promise<boolean> {
  return exists(place, directory, "a directory");
}

/**
 * Whether a file exists in an already checked directory. Throws a conflict if it is not a regular
 * file.
 */
export function hasFile(place: Place, path: string): Promise<boolean> {
  return exists(place, path, "a file");
}

async function exists(place: Place, path: string, expected: FoundKind): Promise<boolean> {
  const name = absolute(place, path);
  let found: FoundKind | undefined;
  try {
    found = await place.operations.entryKind(name);
  } catch (error) {
    throw treeError(error, `stat ${name}`);
  }
  if (found === undefined || found === expected) return found === expected;
  const conflict = `${name} is ${found}, but the store needs ${expected} there; move it away`;
  throw new TreeError({ action: `use ${name}`, message: conflict, outcome: "none", conflict });
}
