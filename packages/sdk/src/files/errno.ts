/** Gets an error's errno name, such as `ENOSPC`, even where Node does not know it. */

/** Node reports these Linux errnos as `Unknown system error`. */
const unnamed: Readonly<Record<string, string>> = {
  "Unknown system error -74": "EBADMSG",
  "Unknown system error -116": "ESTALE",
  "Unknown system error -117": "EUCLEAN",
  "Unknown system error -122": "EDQUOT",
};

/** Returns the errno name, or undefined if the error is not a system error. */
export function errnoOf(error: unknown): string | undefined {
  // Avoid `instanceof Error`: in Jest and in vitest's vmThreads, node:fs errors come from another
  // realm.
  if (typeof error !== "object" || error === null || !("code" in error)) return undefined;
  const { code } = error;
  return typeof code === "string" ? (unnamed[code] ?? code) : undefined;
}
