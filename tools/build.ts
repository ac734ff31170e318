/** Builds every package from scratch, so that no stale file is published. */

import { spawnSync } from "node:child_process";
import { globSync, rmSync } from "node:fs";

for (const directory of globSync("packages/*/dist")) rmSync(directory, { recursive: true });
process.exitCode = spawnSync("tsc", ["-b"], { stdio: "inherit" }).status ?? 1;
