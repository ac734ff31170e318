/** Builds every package from scratch, so that no stale file is published. */

import { spawnSync } from "node:child_process";
import { globSync, rmSync } from "node:fs";
import { withoutShell } from "./run/without-shell.mjs";

for (const directory of globSync("packages/*/dist")) rmSync(directory, { recursive: true });
const [file = "", ...args] = withoutShell(["tsc", "-b"]);
process.exitCode = spawnSync(file, args, { stdio: "inherit" }).status ?? 1;
