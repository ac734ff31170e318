/** Installs the program of one pinned npm package into the cache. */

import { existsSync } from "node:fs";
import { chmod, mkdir, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { cacheDirectory, withDirectoryLock } from "./cache-directory.ts";
import { mustRun } from "./run-program.ts";
import type { NpmPackage } from "./server-kind.ts";

const installTimeoutMs = 600_000;

/** The path of the program in the cache, whether or not it has been installed. */
export function cachedNpmProgram(
  name: string,
  npm: NpmPackage,
  environment: NodeJS.ProcessEnv,
): string {
  const directory = `${name}-npm-${npm.version}-${process.platform}-${process.arch}`;
  return join(cacheDirectory(environment), directory, name);
}

/**
 * Returns the path of the program, after installing it if the cache does not have it. Only the
 * executable is kept, and no install script runs.
 *
 * @throws Error If npm is missing or fails.
 */
export async function installNpm(
  name: string,
  npm: NpmPackage,
  environment: NodeJS.ProcessEnv,
): Promise<string> {
  const program = cachedNpmProgram(name, npm, environment);
  await withDirectoryLock(dirname(program), async () => {
    if (existsSync(program)) return;
    const prefix = `${program}.prefix`;
    const options = ["--prefix", prefix, "--ignore-scripts", "--no-audit", "--no-fund"];
    try {
      await rm(prefix, { recursive: true, force: true });
      await mkdir(prefix);
      await mustRun("npm", ["install", ...options, `${npm.package}@${npm.version}`], {
        env: environment,
        timeoutMs: installTimeoutMs,
      });
      const installed = join(prefix, "node_modules", npm.package, npm.program);
      await chmod(installed, 0o755);
      await rename(installed, program);
    } finally {
      await rm(prefix, { recursive: true, force: true });
    }
  });
  return program;
}
