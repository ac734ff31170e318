/** Installs one pinned package from conda-forge into the cache, with micromamba. */

import { existsSync } from "node:fs";
import { copyFile, rename, rm, symlink } from "node:fs/promises";
import { dirname, join } from "node:path";
import { cacheDirectory, withDirectoryLock } from "./cache-directory.ts";
import { mustRun } from "./run-program.ts";
import type { CondaPackage } from "./server-kind.ts";

const installTimeoutMs = 600_000;

/** The path of the program in the cache, whether or not it has been installed. */
export function cachedCondaProgram(conda: CondaPackage, environment: NodeJS.ProcessEnv): string {
  const directory = `${conda.package}-conda-${conda.version}-${process.platform}-${process.arch}`;
  return join(cacheDirectory(environment), directory, conda.program ?? conda.package);
}

/**
 * Returns the path of the program, after installing it if the cache does not have it. Only the
 * executable is kept, unless `keepsAllFiles` is set. The path is then a link into the package.
 *
 * @throws Error If micromamba is missing or fails.
 */
export async function installConda(
  conda: CondaPackage,
  environment: NodeJS.ProcessEnv,
): Promise<string> {
  const program = cachedCondaProgram(conda, environment);
  await withDirectoryLock(dirname(program), async () => {
    if (existsSync(program)) return;
    const prefix = `${program}.prefix`;
    const unfinished = `${program}.unfinished`;
    const channel = ["--override-channels", "--channel", "conda-forge"];
    const pinned = `${conda.package}==${conda.version}`;
    try {
      await rm(prefix, { recursive: true, force: true });
      await mustRun("micromamba", ["create", "--yes", "--prefix", prefix, ...channel, pinned], {
        env: environment,
        timeoutMs: installTimeoutMs,
      });
      const installed = join(prefix, "bin", conda.program ?? conda.package);
      if (conda.keepsAllFiles === true) return await symlink(installed, program);
      await copyFile(installed, unfinished);
      await rename(unfinished, program);
    } finally {
      if (conda.keepsAllFiles !== true) await rm(prefix, { recursive: true, force: true });
    }
  });
  return program;
}
