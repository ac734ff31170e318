/** The suite's tarball has the manual, because messages name its pages. */

import { existsSync, globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, inject, test } from "vitest";

const repository = join(import.meta.dirname, "../..");
const suite = inject("packedPackages").find(({ name }) => name === "@engenho/conformance");
const copy = join(suite?.contents ?? "", "dist");

const read = (directory: string, page: string) => readFileSync(join(directory, page), "utf8");
const pagesIn = (cwd: string) => globSync("docs/**/*.md", { cwd }).toSorted();
const blocksOf = (text: string) => text.match(/^ *```.*?^ *```$/gms) ?? [];

test("it has every page, with its code unchanged", () => {
  expect(pagesIn(copy)).toEqual(pagesIn(repository));
  for (const page of pagesIn(copy))
    expect(blocksOf(read(copy, page)), page).toEqual(blocksOf(read(repository, page)));
});

test("every link leads to a file in the package", () => {
  const links = globSync("**/*.md", { cwd: copy }).flatMap((page) => {
    const text = read(copy, page).replaceAll(/^ *```.*?^ *```$|`[^`\n]*`/gms, "");
    const files = [...text.matchAll(/\]\((?!https?:)([^)#]+)/g)].map(([, file = ""]) => file);
    return files.map((file) => join(dirname(page), file));
  });
  expect(links).toEqual(expect.arrayContaining(["docs/hooks.md", "README.md"]));
  expect(links.filter((path) => !existsSync(join(copy, path)))).toEqual([]);
});

test("a link to a file that is left out gives its path instead", () => {
  expect(read(copy, "docs/installing.md")).toContain(
    "(`examples/bun-sqlite/plugin.ts` in the repository)",
  );
});
