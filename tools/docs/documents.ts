/** Finds the Markdown pages that the API reference includes. */

import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * The pages in the root and in `docs`, the README of every example, and the benchmark results.
 * Those in README's table of pages come first, in its order. README itself is the front page.
 */
export function documents(repository: string): string[] {
  const others = globSync(
    ["*.md", "docs/**/*.md", "examples/{,*/}README.md", "tools/README.md", "bench/*.md"],
    {
      cwd: repository,
    },
  ).toSorted();
  const paths = others.filter((path) => path !== "README.md").map((path) => join(repository, path));
  return [...new Set([...documentGroups(repository).keys(), ...paths])];
}

/** The group of each page in README's tables, by its absolute path, in README's order. */
export function documentGroups(repository: string): ReadonlyMap<string, string> {
  const readme = readFileSync(join(repository, "README.md"), "utf8");
  const [, ...sections] = readme.slice(readme.indexOf("\n## Documentation\n")).split("\n### ");
  const groups = new Map<string, string>();
  for (const section of sections) {
    const title = section.slice(0, section.indexOf("\n"));
    for (const [, path = ""] of section.matchAll(/\]\(([\w/-]+\.md)\)/g))
      groups.set(join(repository, path), title);
  }
  return groups;
}
