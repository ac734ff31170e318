/** Chooses the steps that install what a task needs. */

import { existsSync, readFileSync } from "node:fs";
import { hasSmallInstall, isSmallInstallCurrent } from "./small-install.ts";
import type { Stages, Step } from "./tasks.ts";

/**
 * There are two installs: the small one has only the packages' runtime dependencies, and the full
 * one has the development tools too. The full one serves every task, so it is never replaced.
 */
export function installStages({ tools }: { readonly tools: boolean }): Stages {
  const isFull = tools || existsSync("node_modules/.modules.yaml");
  const steps = isFull ? fullInstall() : smallInstall();
  return steps.map((step) => [step]);
}

function smallInstall(): Step[] {
  if (isSmallInstallCurrent()) return [];
  return [{ ...setup("install", "install"), announce: "Installing the runtime dependencies" }];
}

/** Updates node_modules to match the lockfile. The first run fetches pnpm through npm. */
function fullInstall(): Step[] {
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

function setup(action: "install" | "remove", name: string): Step {
  return { name, command: ["node", "tools/run/setup.ts", action], hasLastWord: true };
}

/** The version that the workspace's catalog names. */
function pinnedPnpm(): string {
  const pin = /^ {2}pnpm: (\S+)/m.exec(readFileSync("pnpm-workspace.yaml", "utf8"));
  if (pin?.[1] === undefined) throw new Error("pnpm-workspace.yaml names no version of pnpm");
  return pin[1];
}
