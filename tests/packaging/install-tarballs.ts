/** Installs the packed packages into a new project. */

import { copyFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { inject } from "vitest";
import { runOrThrow } from "../../tools/workspace/run-or-throw.ts";
import { newcomersEnvironment } from "./newcomers-environment.ts";

/**
 * The project also gets `library-program.ts`.
 *
 * @param platform Options that make npm choose the native packages of another platform.
 */
export async function installTarballs(project: string, platform: readonly string[]): Promise<void> {
  await writeFile(join(project, "package.json"), '{ "private": true, "type": "module" }');
  const program = "library-program.ts";
  await copyFile(join(import.meta.dirname, "../platforms", program), join(project, program));
  const tarballs = inject("packedPackages").map(({ tarball }) => tarball);
  const options = ["--prefer-offline", "--no-audit", "--no-fund", "--ignore-scripts", ...platform];
  const environment = await newcomersEnvironment();
  await runOrThrow("npm", ["install", ...options, ...tarballs], project, environment);
}
