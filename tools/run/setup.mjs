/** The installation steps that are not pnpm's: `node tools/run/setup.mjs install|remove|node`. */

import { linkOwnNode } from "./fetch-node.mjs";
import { installSmall, removeSmallInstall } from "./small-install.mjs";

/** @type {Readonly<Record<string, () => void>>} */
const actions = { install: installSmall, remove: removeSmallInstall, node: linkOwnNode };

try {
  const action = actions[process.argv[2] ?? ""];
  if (action === undefined) throw new Error(`name one of ${Object.keys(actions).join(", ")}`);
  action();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
