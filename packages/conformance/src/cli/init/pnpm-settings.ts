/** The settings without which pnpm cannot install a new package. */

import { existsSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import type { KitSource } from "./kit-source.ts";

const fileName = "pnpm-workspace.yaml";

/** The files to write. In a workspace, a file of its own would take the package out of it. */
export function pnpmFiles(directory: string, kit: KitSource): (readonly [string, string])[] {
  if (workspaceAbove(directory) !== undefined) return [];
  return [[fileName, `# Only pnpm reads this file.\n${settingLines(kit, "").join("\n")}\n`]];
}

/** What the user must add to the workspace that the package is in, if it is in one. */
export function pnpmAdvice(directory: string, kit: KitSource): string[] {
  const workspace = workspaceAbove(directory);
  if (workspace === undefined) return [];
  const path = relative(workspace, directory).replaceAll("\\", "/");
  const member = ["packages: # unless a pattern matches already", `  - ${JSON.stringify(path)}`];
  return [
    "",
    `To install it with pnpm, first merge this into ${join(workspace, fileName)}:`,
    ...[...member, ...settingLines(kit, `${path}/`)].map((line) => `  ${line}`),
  ];
}

/** @param prefix The path from the file to the package. */
function settingLines({ overrides }: KitSource, prefix: string): string[] {
  const entries = Object.entries(overrides).map(([name, specifier]) => {
    const tarball = specifier.replace("file:", () => `file:${prefix}`);
    return `  "${name}": ${JSON.stringify(tarball)}`;
  });
  return [
    ...(entries.length === 0 ? [] : ["overrides: # no registry has these", ...entries]),
    "allowBuilds: # these work without their install scripts",
    "  cbor-extract: false",
    "  esbuild: false",
  ];
}

/** A file without `packages` has only the settings of one project. */
function workspaceAbove(directory: string): string | undefined {
  const parent = dirname(directory);
  if (parent === directory) return undefined;
  const file = join(parent, fileName);
  if (!existsSync(file)) return workspaceAbove(parent);
  return /^["']?packages["']?\s*:/m.test(readFileSync(file, "utf8")) ? parent : undefined;
}
