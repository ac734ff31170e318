/**
 * A scratch directory in the root for probes. It is removed afterwards, and leftovers from a crash
 * are cleared.
 */

import { lstat, mkdir, readdir, rmdir, unlink } from "node:fs/promises";
import { join } from "node:path";
import { BackendError } from "@engenho/sdk";
import { fsError, unlessMissing } from "../fs-error.ts";

/** Top-level names that start with a dot never hold resources. */
const probeDirectory = ".engenho-probe";

/** The file names that probes use. Cleanup removes only these. */
export const probeNames = {
  file: "file",
  other: "other",
  symbolicLink: "symbolic-link",
  hardLink: "hard-link",
  letters: "letters",
  colon: "with:colon",
  composed: "\u00e9",
  decomposed: "e\u0301",
  /** @param bytes From 1 to 255. */
  ofLength: (bytes: number): string => "n".repeat(bytes),
} as const;

const ownNames: ReadonlySet<string> = new Set(
  Object.values(probeNames).filter((name) => typeof name === "string"),
);

/**
 * Runs `probe` in the scratch directory.
 *
 * @throws BackendError `conflict` if that path holds foreign files; the system's ENOSPC or EDQUOT
 *   on a full disk.
 */
export async function inProbeDirectory<T>(
  root: string,
  probe: (directory: string) => Promise<T>,
): Promise<T> {
  const directory = join(root, probeDirectory);
  await clear(directory);
  await mkdir(directory, { mode: 0o700 });
  try {
    return await probe(directory);
  } finally {
    await clear(directory);
  }
}

async function clear(directory: string): Promise<void> {
  const found = await unlessMissing(lstat(directory));
  if (found === undefined) return;
  if (!found.isDirectory()) throw notOurs(directory);
  const entries = await readdir(directory, { withFileTypes: true }).catch((error: unknown) => {
    throw fsError(error, `remove ${directory}, which an interrupted open has left`);
  });
  const foreign = entries.find((entry) => entry.isDirectory() || !isOurs(entry.name));
  if (foreign !== undefined) throw notOurs(join(directory, foreign.name));
  try {
    for (const { name } of entries) await unlessMissing(unlink(join(directory, name)));
    await rmdir(directory);
  } catch (error) {
    throw fsError(error, `remove ${directory}`);
  }
}

function isOurs(name: string): boolean {
  return ownNames.has(name.normalize("NFC")) || ownNames.has(name) || /^n+$/.test(name);
}

function notOurs(path: string): BackendError {
  return new BackendError(
    "conflict",
    `${path} does not belong to the store but uses a path that the store clears; move it away`,
  );
}
