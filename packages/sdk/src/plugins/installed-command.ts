/** Decides how a printed command starts, so that it works when pasted into the user's project. */

import { existsSync } from "node:fs";
import { otherRuntime } from "./runtime.ts";

/** Package managers set it for the commands that they start. */
const starter = process.env["npm_config_user_agent"];

/** Whether this file is in a virtual store of pnpm, or in a flat tree that pnpm has written. */
function isInstalledByPnpm(): boolean {
  const { url } = import.meta;
  if (url.includes("/node_modules/.pnpm/")) return true;
  // The global virtual store has a folder for each hash.
  if (url.includes("/links/") && /\/[0-9a-f]{64}\//.test(url)) return true;
  const end = url.indexOf("/node_modules/");
  if (end < 0) return false;
  const tree = `${url.slice(0, end)}/node_modules/`;
  // Each manager leaves a record in the tree, and npm does not delete pnpm's when it takes over.
  const has = (record: string): boolean => existsSync(new URL(record, tree));
  return has(".modules.yaml") && !has(".package-lock.json");
}

/**
 * Both signs are needed. An image may have pnpm's tree without pnpm, and a command that npm has
 * installed may inherit the variable.
 */
export const usesPnpm: boolean = starter?.startsWith("pnpm/") === true && isInstalledByPnpm();

/**
 * What a user types to start an installed command. npx refuses a project that `pnpm init` has made.
 * Under Yarn's Plug'n'Play it finds no command, and would download an unrelated package.
 */
export function installedCommand(name: string): string {
  if (otherRuntime !== undefined) return otherRuntime.command(name);
  // This comes first, because pnpm has a Plug'n'Play mode too.
  if (usesPnpm) return `pnpm exec ${name}`;
  // Without `exec`, Yarn prefers a script of that name, which adds its own arguments.
  if ("pnp" in process.versions) return `yarn exec ${name}`;
  const path = `node_modules/.bin/${name}`;
  return starter === undefined && isInstalledByPnpm() && existsSync(path) ? path : `npx ${name}`;
}
