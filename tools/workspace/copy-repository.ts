/** Copies a checkout, for tasks that modify it or must not use its build output. */

import { cpSync, existsSync } from "node:fs";
import { join } from "node:path";
import { runOrThrow } from "./run-or-throw.ts";

/** Copies what git would commit, and no history. */
export async function copyRepository(repository: string, target: string): Promise<void> {
  const files = await runOrThrow("git", ["ls-files", "-co", "--exclude-standard"], repository);
  for (const path of files.trim().split("\n")) {
    if (!existsSync(join(repository, path))) continue; // removed, and not yet committed
    // Synchronous, because the asynchronous `cp` waits for the thread pool several times for each
    // file.
    cpSync(join(repository, path), join(target, path));
  }
}

/** Installs a copy's dependencies, from pnpm's local store where possible. */
export async function installCopy(target: string): Promise<void> {
  await runOrThrow("pnpm", ["install", "--frozen-lockfile", "--prefer-offline"], target);
}
