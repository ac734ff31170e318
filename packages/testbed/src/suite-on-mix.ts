/** Runs `engenho test` on a cluster file, as a user does. */

import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { engenhoBin } from "./run/commands.ts";
import { openWorkspace } from "./run/workspace.ts";

/** Makes a smoke run on a mix of one route and a directory. */
export async function suiteOnMix(
  route: object,
  environment: NodeJS.ProcessEnv,
): Promise<{ readonly status: unknown; readonly output: string }> {
  await using workspace = await openWorkspace();
  const cwd = workspace.directory;
  const store = { routes: [route], otherwise: "dir:./rest?durability=process" };
  const faces = [{ name: "mix", protocol: "kubernetes", store }];
  await writeFile(join(cwd, "mix.yaml"), JSON.stringify({ faces }));
  const args = [engenhoBin, "test", "mix.yaml", "--smoke", "--timeout", "120"];
  const env = { ...process.env, ...environment, XDG_CACHE_HOME: cwd };
  return await new Promise((resolve) => {
    execFile(process.execPath, args, { cwd, env }, (error, stdout, stderr) =>
      resolve({ status: error === null ? 0 : error.code, output: stdout + stderr }),
    );
  });
}
