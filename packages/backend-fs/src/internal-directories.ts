/** The store's internal names, and validation of resource paths. */

import { envelopeExtension } from "./layout.ts";

/** The metadata file, which marks a directory as the root of a store. */
export const metaFile = "_meta.json";

/** Holds temporary files. It is cleared when the store is opened. */
export const temporaryDirectory = "_tmp";

/**
 * Holds a restore in progress: numbered staged files, and `intent.json` once the restore is
 * committed.
 */
export const restoreDirectory = "_restore";

/**
 * Holds the journal segments `1`, `2` and so on. It is removed on close if all files were written.
 */
export const journalDirectory = "_journal";

export const ownDirectories: ReadonlySet<string> = new Set([
  temporaryDirectory,
  restoreDirectory,
  journalDirectory,
]);

/** Whether a path read from a journal or restore intent is a resource path inside the root. */
export function isTreePath(path: unknown): path is string {
  if (typeof path !== "string" || path.includes("\0") || !path.endsWith(envelopeExtension))
    return false;
  const segments = path.split("/");
  const isOurOwn = ownDirectories.has(segments[0] ?? "");
  return !isOurOwn && segments.every((segment) => !["", ".", ".."].includes(segment));
}
