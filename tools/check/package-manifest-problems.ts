/** The rules for a published package's package.json that a new package is likely to miss. */

import { basename } from "node:path";
import { publishedPackages } from "../workspace/published-packages.ts";

const ranges = [
  // The `internal` subpaths may change in any release, so a dependency is pinned exactly.
  ["dependencies", "workspace:*"],
  // Peers are plugins and commands, which work across releases. With a narrower range, npm would
  // refuse to add a newer backend to a project.
  ["peerDependencies", "workspace:>=0.0.0"],
] as const;

export function packageManifestProblems(repository: string): readonly string[] {
  const problems: string[] = [];
  for (const { directory, manifest } of publishedPackages(repository)) {
    const path = `packages/${basename(directory)}`;
    for (const [field, wanted] of ranges) {
      for (const [name, range] of Object.entries(manifest[field] ?? {})) {
        if (!name.startsWith("@engenho/") || range === wanted) continue;
        problems.push(`${path}/package.json: write "${name}": "${wanted}" in ${field}`);
      }
    }
    // Without the script, `pnpm --filter NAME test` would pass without running anything.
    const script = `node ../../tools/run.mjs test-project ${path}`;
    if (manifest.scripts?.["test"] !== script) {
      problems.push(`${path}/package.json: add the script "test": "${script}"`);
    }
  }
  return problems;
}
