/** The environment of a new user: the machine's npm and its settings, and a supported Node. */

import { tmpdir } from "node:os";
import { delimiter, dirname } from "node:path";
import { runCommand } from "../run-command.ts";

/** Removes this workspace's tools from PATH. */
export async function newcomersEnvironment(): Promise<NodeJS.ProcessEnv> {
  const path = process.env["PATH"]?.split(delimiter) ?? [];
  const outside = path.filter((directory) => !directory.includes("node_modules"));
  const own = { ...process.env, PATH: outside.join(delimiter), NODE_COMPILE_CACHE: undefined };
  // npm looks for its global settings next to the Node that runs it, and the environment below has
  // a different Node.
  const { output } = await runCommand("npm", ["config", "get", "globalconfig"], tmpdir(), own);
  const globalconfig = output.trim().split("\n").at(-1) ?? "";
  const node = dirname(process.execPath);
  return {
    ...own,
    // CI=true would make the suite run at full size.
    CI: undefined,
    PATH: [node, ...outside].join(delimiter),
    NPM_CONFIG_GLOBALCONFIG: globalconfig,
  };
}
