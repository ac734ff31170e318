/** Chooses the steps that install what a task needs. */

import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { isAtLeast } from "./platform.mjs";
import { hasSmallInstall, isSmallInstallCurrent } from "./small-install.mjs";

/** @typedef {import("./tasks.mjs").Step} Step */

/**
 * There are two installs: the small one has only the packages' runtime dependencies, and the full
 * one has the development tools too. The full one serves every task, so it is never replaced.
 * @param {import("./tasks.mjs").Needs} needs
 * @returns {import("./tasks.mjs").Stages}
 */
export function installStages({ node, tools }) {
  const isFull = tools || existsSync("node_modules/.modules.yaml");
  const steps = isFull ? fullInstall() : smallInstall();
  // Under `npm run`, a Node that was fetched earlier starts the runner. It may be outdated.
  const isOwnNode = process.execPath.startsWith(resolve("node_modules"));
  if (isOwnNode || !isAtLeast(process.version, node)) steps.push(setup("node", "Node 26"));
  return steps.map((step) => [step]);
}

/** @returns {Step[]} */
function smallInstall() {
  if (isSmallInstallCurrent()) return [];
  return [{ ...setup("install", "install"), announce: "Installing the runtime dependencies" }];
}

/**
 * Updates node_modules to match the lockfile. The first run fetches pnpm through npm.
 * @returns {Step[]}
 */
function fullInstall() {
  const pnpmInstall = ["pnpm", "install", "--frozen-lockfile"];
  if (existsSync("node_modules/.bin/pnpm")) return [{ name: "install", command: pnpmInstall }];
  // --yes, because a user's npm may be configured to refuse instead of prompting.
  const fetchPnpm = ["npm", "exec", "--yes", `--package=pnpm@${pinnedPnpm()}`, "--"];
  const install = {
    name: "install",
    command: [...fetchPnpm, ...pnpmInstall],
    announce: "Installing the development tools",
  };
  return hasSmallInstall() ? [setup("remove", "remove the small install"), install] : [install];
}

/**
 * @param {"install" | "remove" | "node"} action
 * @param {string} name
 * @returns {Step}
 */
function setup(action, name) {
  return { name, command: ["node", "tools/run/setup.mjs", action], hasLastWord: true };
}

/** The version that the workspace's catalog names. */
function pinnedPnpm() {
  const pin = /^ {2}pnpm: (\S+)/m.exec(readFileSync("pnpm-workspace.yaml", "utf8"));
  if (pin?.[1] === undefined) throw new Error("pnpm-workspace.yaml names no version of pnpm");
  return pin[1];
}
