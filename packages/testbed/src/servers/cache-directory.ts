/**
 * The cache of built and downloaded servers. It is outside the checkout, so that all checkouts
 * share it.
 */

import { mkdir, open } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { mustRun } from "./run-program.ts";

/** `ENGENHO_TESTBED_CACHE`, or else `engenho-testbed` in the user's cache directory. */
export function cacheDirectory(environment: NodeJS.ProcessEnv): string {
  const { ENGENHO_TESTBED_CACHE: own, XDG_CACHE_HOME: caches } = environment;
  return own || join(caches || join(homedir(), ".cache"), "engenho-testbed");
}

/**
 * Runs the action while holding an exclusive lock on the directory. `flock` locks a file descriptor
 * that it inherits from this process, so the kernel releases the lock when this process exits, even
 * if it is killed.
 */
export async function withDirectoryLock<Result>(
  directory: string,
  action: () => Promise<Result>,
): Promise<Result> {
  await mkdir(directory, { recursive: true });
  const file = await open(join(directory, "lock"), "w");
  try {
    const stdio = ["ignore", "ignore", "pipe", file.fd] as const;
    await mustRun("flock", ["--exclusive", "3"], { stdio: [...stdio], timeoutMs: 3_600_000 });
    return await action();
  } finally {
    await file.close();
  }
}
