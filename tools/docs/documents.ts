/** Finds the Markdown pages that the API reference includes. */

import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * The pages in the root and in `docs`, the README of every example, and the benchmark results.
 * Those in README's table of pages come first, in its order. README itself is the front page.
 */
export function documents(repository: string): string[] {
  const readme = readFileSync(join(repository, "README.md"), "utf8");
  const table = readme.slice(readme.indexOf("\n## Documentation\n"));
  const listed = [...table.matchAll(/\]\(([\w/-]+\.md)\)/g)].map(([, path = ""]) => path);
  const others = globSync(["*.md", "docs/**/*.md", "examples/*/README.md", "bench/*.md"], {
    cwd: repository,
  }).toSorted();
  const paths = [...listed, ...others.filter((path) => path !== "README.md")];
  return [...new Set(paths.map((path) => join(repository, path)))];
}
