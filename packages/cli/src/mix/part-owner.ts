/** Keeps a mix usable for its owner when root adds a directory to it, or restores a lost one. */

import { execFile } from "node:child_process";
import { lstat } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Part } from "./part.ts";

/**
 * Creates the part's directory as the user who owns all the other directory parts. A new store
 * belongs to the owner of its directory. Unlike a chown, this gives that user nothing new.
 */
export async function createAsOwner(part: Part, all: readonly Part[]): Promise<void> {
  const path = directoryOf(part);
  if (path === undefined || process.geteuid?.() !== 0) return;
  const roots = all.filter(({ absence }) => !absence).flatMap((one) => directoryOf(one) ?? []);
  try {
    const [first, ...others] = await Promise.all(
      roots.map((root) => lstat(join(root, "_meta.json"))),
    );
    if (first === undefined || first.uid === 0 || others.some(({ uid }) => uid !== first.uid))
      return;
    const asOwner = { uid: first.uid, gid: first.gid, env: { PATH: process.env["PATH"] } };
    await promisify(execFile)("mkdir", ["-p", "-m", "700", path], asOwner);
  } catch {
    // Root then creates the part for itself, or reports why it cannot.
  }
}

function directoryOf({ plan }: Part): string | undefined {
  return plan.source.text.startsWith("dir:") ? plan.value.key : undefined;
}
