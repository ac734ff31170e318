/** Chooses the layout that the disk of a root requires. */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { errnoOf } from "./errno.ts";
import type { StorePathEvidence } from "./evidence/platform-evidence.ts";
import { inProbeDirectory, probeNames } from "./evidence/probe-directory.ts";
import { letterCaseOf } from "./evidence/probes.ts";
import { Layout } from "./layout.ts";
import { metaFile } from "./internal-directories.ts";
import { type NameRules, RestrictedLayout } from "./restricted-layout.ts";
import { isWindows } from "./windows.ts";

/** The filesystems through which Linux reaches a Windows disk. */
const mayBeWindowsDisk: ReadonlySet<string> = new Set(["9p", "cifs", "fuse", "ntfs3", "smb2"]);

/** For a root that this process has locked and probed. */
export async function layoutToWrite(
  root: string,
  { filesystem, letterCase }: StorePathEvidence,
): Promise<Layout> {
  const windowsNames =
    isWindows || (mayBeWindowsDisk.has(filesystem) && (await refusesColons(root)));
  return layoutFor({ foldsCase: letterCase === "folded", windowsNames });
}

/** For a store that may not be written to. */
export async function layoutToRead(root: string): Promise<Layout> {
  const foldsCase = (await letterCaseOf(root, metaFile)) === "folded";
  return layoutFor({ foldsCase, windowsNames: isWindows });
}

function layoutFor(rules: NameRules): Layout {
  return rules.foldsCase || rules.windowsNames ? new RestrictedLayout(rules) : new Layout();
}

async function refusesColons(root: string): Promise<boolean> {
  try {
    await inProbeDirectory(root, (directory) => writeFile(join(directory, probeNames.colon), ""));
    return false;
  } catch (error) {
    // A full disk must still open. Escaped names work everywhere.
    if (errnoOf(error) !== undefined) return true;
    throw error;
  }
}
