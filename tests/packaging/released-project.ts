/** The programs of the last release, and a project that has them with the current tarballs. */

import { cpSync, existsSync, globSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { releasedPrograms } from "../../tools/release/recordings.ts";
import { type CodeBlock, codeBlocks } from "../../tools/workspace/code-blocks.ts";
import type { PackedPackage } from "../../tools/workspace/pack-packages.ts";
import { linkPackages } from "./link-packages.ts";

const repository = join(import.meta.dirname, "../..");

export const programs: string = releasedPrograms(repository);

/** A page's path in the repository, and the blocks that a reader types. */
export interface Page {
  readonly path: string;
  readonly blocks: readonly CodeBlock[];
}

export async function makeReleasedProject(
  directory: string,
  packages: readonly PackedPackage[],
): Promise<void> {
  await linkPackages(directory, packages);
  writeFileSync(join(directory, "package.json"), '{ "private": true, "type": "module" }');
  for (const folder of ["examples", "exports", "templates"])
    cpSync(join(programs, folder), join(directory, folder), { recursive: true });
}

export function releasedPages(pattern: string): readonly Page[] {
  const pages = join(programs, "pages");
  return globSync(pattern, { cwd: pages })
    .toSorted()
    .map((path) => ({ path, blocks: typedBlocks(join(pages, path)) }));
}

/** Whether today's page lacks one of these blocks. If it has all, its own test runs them. */
export function hasChanged({ path, blocks }: Page): boolean {
  const file = join(repository, path);
  const current = existsSync(file) ? typedBlocks(file) : [];
  return !blocks.every(({ code, mode }) =>
    current.some((block) => block.code === code && block.mode === mode),
  );
}

export function typedBlocks(file: string): readonly CodeBlock[] {
  const all = codeBlocks(readFileSync(file, "utf8"));
  return all.filter(({ language }) => language === "ts" || language === "sh");
}
