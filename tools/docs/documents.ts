/** Finds the Markdown pages that the API reference includes. */

import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * The pages in the root and in `docs`, the README of every example, and the benchmark results.
 * Those in the manual's index come first, in its order. README itself is the front page.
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

/** The group of each page in the manual's index, by its absolute path, in the index's order. */
export function documentGroups(repository: string): ReadonlyMap<string, string> {
  const index = join(repository, "docs/README.md");
  // The pages before the first heading are for every reader.
  const sections = `Start\n${readFileSync(index, "utf8")}`.split("\n## ");
  const groups = new Map([[index, "Start"]]);
  for (const section of sections) {
    const title = section.slice(0, section.indexOf("\n"));
    for (const [, path = ""] of section.matchAll(/\]\(([\w./-]+\.md)\)/g))
      groups.set(join(repository, "docs", path), title);
  }
  return groups;
}
