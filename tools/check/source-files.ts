/** Lists the repository's source files. */

import { readdirSync } from "node:fs";
import { join } from "node:path";

/**
 * The directories that .gitignore excludes. Calling git would fail in a copy without a repository.
 */
const GENERATED: ReadonlySet<string> = new Set([
  ".git",
  "coverage",
  "dist",
  "node_modules",
  "reports",
  "target",
]);

/** Every file's path, relative to the root, `/` between segments. */
export function sourceFiles(root: string, directory = ""): readonly string[] {
  return readdirSync(join(root, directory), { withFileTypes: true })
    .filter(({ name }) => !GENERATED.has(name) && !name.endsWith(".tgz"))
    .flatMap((entry) => {
      const path = directory === "" ? entry.name : `${directory}/${entry.name}`;
      if (entry.isDirectory()) return sourceFiles(root, path);
      return entry.isFile() ? [path] : [];
    })
    .toSorted();
}
