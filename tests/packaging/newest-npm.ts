/** The newest npm. By default it refuses what older ones allow, such as a git URL. */

import { renameSync } from "node:fs";
import { join } from "node:path";
import { npmInstall } from "../../tools/run/npm-install.ts";

const newest = "12.2.3";

/** Downloads an npm into the directory, and returns the path of its script. */
export function fetchNpm(directory: string, version: string = newest): string {
  const target = join(directory, "npm");
  npmInstall({ dependencies: { npm: version } }, directory, (modules) =>
    renameSync(join(modules, "npm"), target),
  );
  return join(target, "bin/npm-cli.js");
}
