/**
 * On Windows, npm and the tools in node_modules/.bin are batch files, which only cmd.exe can run.
 * It would interpret the user's arguments, so their scripts are started with Node instead.
 */

import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const modules = fileURLToPath(new URL("../../node_modules", import.meta.url));

/** The script of each tool whose package.json does not lead to it by the tool's name. */
const SCRIPTS: Readonly<Record<string, string>> = {
  pnpm: "pnpm/bin/pnpm.mjs",
  tsc: "typescript/bin/tsc",
};

/** @returns A command that `spawn` can start. */
export function withoutShell(
  command: readonly string[],
  platform: string = process.platform,
): readonly string[] {
  if (platform !== "win32") return command;
  const [tool = "", ...args] = command;
  if (tool === "npm") return [process.execPath, npmScript(), ...args];
  const script = scriptOf(tool);
  return script === undefined ? command : ["node", script, ...args];
}

function npmScript(): string {
  const running = process.env["npm_execpath"];
  if (running?.endsWith("npm-cli.js")) return running;
  return join(dirname(process.execPath), "node_modules/npm/bin/npm-cli.js");
}

function scriptOf(tool: string): string | undefined {
  const known = SCRIPTS[tool];
  if (known !== undefined) return join(modules, known);
  const manifest = join(modules, tool, "package.json");
  if (!existsSync(manifest)) return undefined;
  const { bin } = JSON.parse(readFileSync(manifest, "utf8"));
  return join(modules, tool, typeof bin === "string" ? bin : bin[tool]);
}
