/**
 * Permission bits for everything that the store creates. Resources include Secrets, and the root
 * may be an existing world-readable directory, so other users never get access. A user's group may
 * be that of every user, so it gets access only to a store that is shared with it.
 */

import { lstatSync } from "node:fs";
import { join } from "node:path";
import { metaFile } from "./internal-directories.ts";

/** The modes of new entries, before the umask. */
export interface Modes {
  readonly file: number;
  readonly directory: number;
}

export const privateModes: Modes = { file: 0o600, directory: 0o700 };

const setgid = 0o2000;
const groupReadWrite = 0o060;
const groupSearch = 0o010;

/** The group gets what it has on `_meta.json`, or on a setgid root while there is no such file. */
export function modesOf(root: string): Modes {
  const group = sharedMode(root) & groupReadWrite;
  if (group === 0) return privateModes;
  return {
    file: privateModes.file | group,
    directory: privateModes.directory | group | groupSearch,
  };
}

function sharedMode(root: string): number {
  try {
    const meta = lstatSync(join(root, metaFile), { throwIfNoEntry: false });
    if (meta !== undefined) return meta.mode;
    const { mode } = lstatSync(root);
    return (mode & setgid) === 0 ? 0 : mode;
  } catch {
    // Opening the lock file reports why the root cannot be entered.
    return 0;
  }
}
