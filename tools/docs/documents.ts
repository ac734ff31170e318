/** Finds the Markdown pages that the API reference includes. */

import { globSync } from "node:fs";
import { join } from "node:path";

/** The most used pages come first. README.md is the front page, so it is not listed. */
const FIRST = [
  "docs/using-a-store.md",
  "docs/writing-a-backend.md",
  "docs/backends/README.md",
  "docs/specification.md",
  "docs/architecture.md",
];

/** The pages in the root and in `docs`, the README of every example, and the benchmark results. */
export function documents(repository: string): string[] {
  const others = globSync(["*.md", "docs/**/*.md", "examples/*/README.md", "bench/*.md"], {
    cwd: repository,
  }).toSorted();
  const paths = [...FIRST, ...others.filter((path) => path !== "README.md")];
  return [...new Set(paths)].map((path) => join(repository, path));
}
