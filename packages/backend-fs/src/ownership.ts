/** Gives what root creates in another user's store to that user, who could not read it. */

import { existsSync, fchownSync, lstatSync, readFileSync, realpathSync } from "node:fs";
import { join } from "node:path";
import type { FileOperations, OpenFile } from "./file-operations.ts";
import { metaFile } from "./internal-directories.ts";
import { type Modes, privateModes } from "./modes.ts";

export interface Owner {
  readonly uid: number;
  readonly gid: number;
}

/**
 * The owner of `_meta.json`, or of the root while there is none. Undefined unless this process is
 * root, and that owner is not.
 */
export function otherOwnerOf(root: string): Owner | undefined {
  if (process.geteuid?.() !== 0) return undefined;
  try {
    const meta = lstatSync(join(root, metaFile), { throwIfNoEntry: false });
    const { uid, gid } = meta ?? lstatSync(root);
    return uid === 0 || !mayUseOthersFiles() ? undefined : { uid, gid };
  } catch {
    // Opening the lock file reports why the root cannot be entered.
    return undefined;
  }
}

/** A container's root may lack CAP_DAC_OVERRIDE or CAP_FOWNER, and would lock itself out. */
function mayUseOthersFiles(): boolean {
  const needed = 0b1010n;
  const status = existsSync("/proc/self/status") ? readFileSync("/proc/self/status", "utf8") : "";
  const effective = /^CapEff:\s*(\w+)/m.exec(status)?.[1];
  return effective === undefined || (BigInt(`0x${effective}`) & needed) === needed;
}

/** @param created An entry that this process has just created, under its real path. */
export function giveToOwner(created: OpenFile, owner: Owner | undefined): void {
  if (owner === undefined) return;
  try {
    // The owner may have replaced a parent with a link. Linux shows where a descriptor leads.
    const opened = `/proc/self/fd/${created.descriptor}`;
    if (realpathSync.native(existsSync(opened) ? opened : created.path) === created.path)
      fchownSync(created.descriptor, owner.uid, owner.gid);
  } catch {
    // Root must still be able to write where it cannot change owners, as in some containers.
  }
}

interface Creator {
  readonly operations: FileOperations;
  readonly owner?: Owner | undefined;
  readonly modes?: Modes | undefined;
}

/** Fails with EEXIST, and changes nothing, if the directory exists. */
export async function makeOwnedDirectory(
  { operations, owner, modes = privateModes }: Creator,
  path: string,
): Promise<void> {
  await operations.makeDirectory(path, modes.directory);
  if (owner === undefined) return;
  const created = await operations.openDirectory(path);
  giveToOwner(created, owner);
  await operations.close(created);
}
