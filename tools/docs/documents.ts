/** Finds the texts that stand beside the reference pages. */

import { globSync } from "node:fs";
import { join } from "node:path";

/** The most asked for come first; README.md is the front page and none of them. */
const FIRST = [
  "docs/using-a-store.md",
  "docs/writing-a-backend.md",
  "docs/specification.md",
  "docs/architecture.md",
];

/** The paths of every text at the root, of every page below `docs`, and of every example's README. */
export function documents(repository: string): string[] {
  const others = globSync(["*.md", "docs/**/*.md", "examples/*/README.md"], {
    cwd: repository,
  }).toSorted();
  const paths = [...FIRST, ...others.filter((path) => path !== "README.md")];
  return [...new Set(paths)].map((path) => join(repository, path));
}
