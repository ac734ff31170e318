/** Decides how a printed command starts, so that it works when pasted into the user's project. */

import { existsSync } from "node:fs";
import { otherRuntime } from "./runtime.ts";

/** Package managers set it for the commands that they start. */
const starter = process.env["npm_config_user_agent"];
const isInstalledByPnpm = import.meta.url.includes("/node_modules/.pnpm/");

/**
 * Both signs are needed. An image may have pnpm's tree without pnpm, and a command that npm has
 * installed may inherit the variable.
 */
export const usesPnpm: boolean = isInstalledByPnpm && starter?.startsWith("pnpm/") === true;

/**
 * What a user types to start an installed command. npx refuses a project that `pnpm init` has made.
 * Under Yarn's Plug'n'Play it finds no command, and would download an unrelated package.
 */
export function installedCommand(name: string): string {
  if (otherRuntime !== undefined) return otherRuntime.command(name);
  // Without `exec`, Yarn prefers a script of that name, which adds its own arguments.
  if ("pnp" in process.versions) return `yarn exec ${name}`;
  if (usesPnpm) return `pnpm exec ${name}`;
  const path = `node_modules/.bin/${name}`;
  return isInstalledByPnpm && starter === undefined && existsSync(path) ? path : `npx ${name}`;
}
