/** The installation steps that are not pnpm's: `node tools/run/setup.ts install|remove`. */

import { installSmall, removeSmallInstall } from "./small-install.ts";

const actions: Readonly<Record<string, () => void>> = {
  install: installSmall,
  remove: removeSmallInstall,
};

try {
  const action = actions[process.argv[2] ?? ""];
  if (action === undefined) throw new Error(`name one of ${Object.keys(actions).join(", ")}`);
  action();
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
