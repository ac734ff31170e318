/**
 * Errno names such as `ENOSPC`, including those that Node does not know. The SDK has the same
 * table, but worker threads start faster without importing it.
 */

/** Node reports these as `Unknown system error` with the Linux error number. */
const unnamed: Readonly<Record<string, string>> = {
  "Unknown system error -74": "EBADMSG",
  "Unknown system error -116": "ESTALE",
  "Unknown system error -117": "EUCLEAN",
  "Unknown system error -122": "EDQUOT",
};

/** The errno name of an error, or undefined if it has no code. */
export function errnoOf(error: unknown): string | undefined {
  // Avoid `instanceof Error`: in Jest and in vitest's vmThreads, errors from node:fs belong to
  // another realm.
  if (typeof error !== "object" || error === null || !("code" in error)) return undefined;
  const { code } = error;
  return typeof code === "string" ? (unnamed[code] ?? code) : undefined;
}

/**
 * Errors that rename(2) and unlink(2) raise before they modify anything. After any other error,
 * such as an I/O error or a network timeout, the outcome is unknown.
 */
const refusals: ReadonlySet<string> = new Set([
  "EACCES",
  "EBUSY",
  "EDQUOT",
  "EEXIST",
  "EINVAL",
  "EISDIR",
  "ELOOP",
  "EMFILE",
  "EMLINK",
  "ENAMETOOLONG",
  "ENFILE",
  "ENOENT",
  "ENOSPC",
  "ENOTDIR",
  "ENOTEMPTY",
  "EPERM",
  "EROFS",
  "ETXTBSY",
  "EXDEV",
]);

/** Whether this errno proves that a rename or unlink had no effect. */
export function provesNotDone(errno: string | undefined): boolean {
  return errno !== undefined && refusals.has(errno);
}
