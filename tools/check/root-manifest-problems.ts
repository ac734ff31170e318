/**
 * An install by git URL reads only the root package.json, and npm does not understand `catalog:`.
 * So the root repeats the ranges of the published packages' dependencies, and this check keeps the
 * copies equal.
 */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { publishedPackages, readManifest } from "../workspace/published-packages.ts";

export function rootManifestProblems(repository: string): readonly string[] {
  const catalog = readCatalog(repository);
  const { dependencies = {}, devDependencies = {} } = readManifest(repository);
  const needed = new Set(
    publishedPackages(repository)
      .flatMap(({ manifest }) => Object.keys(manifest.dependencies ?? {}))
      .filter((name) => !name.startsWith("@engenho/")),
  );
  const listed = { ...dependencies, ...devDependencies };
  const problems: string[] = [];
  for (const name of new Set([...needed, ...Object.keys(listed)])) {
    const range = catalog.get(name);
    if (name in dependencies && !needed.has(name)) {
      problems.push(`package.json: no published package depends on ${name}: remove it`);
    } else if (listed[name] !== range || (needed.has(name) && !(name in dependencies))) {
      problems.push(`package.json: list "${name}": "${range}", as the catalog has it`);
    }
  }
  return problems;
}

function readCatalog(repository: string): ReadonlyMap<string, string> {
  const workspace = readFileSync(join(repository, "pnpm-workspace.yaml"), "utf8");
  const [, catalog = ""] = /^catalog:\n((?: .*\n)+)/m.exec(workspace) ?? [];
  const entries = catalog.matchAll(/^ {2}"?([^\s":]+)"?: (\S+)/gm);
  return new Map([...entries].map(([, name = "", range = ""]) => [name, range]));
}
