/** The oldest supported Node. It accepts less syntax than the one that runs the tests. */

import { existsSync } from "node:fs";
import { join } from "node:path";

const installed = join(import.meta.dirname, "../node_modules/node-22/bin/node");

/** Its path. Other platforms fall back on the running Node, which fails outside-project.test.ts in CI. */
export const oldestNode: string = existsSync(installed) ? installed : process.execPath;
