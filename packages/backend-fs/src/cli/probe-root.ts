/** Locks a root briefly in order to probe its filesystem. */

import { lstat, realpath } from "node:fs/promises";
import { BackendError } from "@engenho/sdk";
import { gatherEvidence } from "../evidence/gather-evidence.ts";
import type { PlatformEvidence } from "../evidence/platform-evidence.ts";
import { fsError, unlessMissing } from "../fs-error.ts";
import { lockRoot } from "../root-lock.ts";

/**
 * Probes an existing directory. Leaves a `_lock` file in it, which is never removed.
 *
 * @throws BackendError `locked` while a store is open there, `not_found`, or `conflict` if it is
 *   not a directory.
 */
export async function probeRoot(root: string): Promise<PlatformEvidence> {
  const location = await existingDirectory(root);
  const lock = await lockRoot(location);
  try {
    return await gatherEvidence(location);
  } finally {
    await lock.release();
  }
}

/**
 * Returns the real path of an existing directory.
 *
 * @throws BackendError `not_found` or `conflict`.
 */
export async function existingDirectory(root: string): Promise<string> {
  let location: string | undefined;
  try {
    location = await unlessMissing(realpath(root));
  } catch (error) {
    throw fsError(error, `open ${root}`);
  }
  if (location === undefined)
    throw new BackendError("not_found", `the directory ${root} does not exist`);
  if ((await lstat(location)).isDirectory()) return location;
  throw new BackendError("conflict", `${root} is not a directory`);
}
