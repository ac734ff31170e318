/** vitest ignores a glob that matches no file, so a renamed slow test would join `npm test`. */

import { matchesGlob } from "node:path/posix";
import { slowFiles } from "../tests/slow-files.ts";

/** Returns one line for each entry that matches none of the repository's files. */
export function slowFileProblems(paths: readonly string[]): readonly string[] {
  const tests = paths.filter((path) => path.endsWith(".test.ts"));
  return slowFiles
    .filter((glob) => !tests.includes(glob) && !tests.some((path) => matchesGlob(path, glob)))
    .map((glob) => `tools/tests/slow-files.ts: ${glob} matches no file; rename or remove it`);
}
