/** The commands' entry points: the built ones if the task has just built them, else the sources. */

import { join } from "node:path";

const isBuilt = process.env["BUILT"] === "true";

function entryPoint(folder: string, module: string): string {
  const path = isBuilt ? `dist/${module}.js` : `src/${module}.ts`;
  return join(import.meta.dirname, "../../..", folder, path);
}

/** The path of `conformance`. */
export const conformanceBin: string = entryPoint("conformance", "cli/bin");

/** The path of `engenho`. */
export const engenhoBin: string = entryPoint("cli", "bin");

/** Node's flags for these paths, in a process that does not inherit the tests' environment. */
export const binFlags: readonly string[] = isBuilt ? [] : ["--conditions=@engenho/source"];
