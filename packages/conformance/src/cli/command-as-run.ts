/** Works out how the user invoked the command. */

import { existsSync } from "node:fs";
import { relative } from "node:path";
import { installedCommand, shellQuote } from "@engenho/sdk/internal";

/** Such as `npx conformance`, or the Node command line when running from TypeScript source. */
export function commandAsRun(script: string | undefined): string {
  if (script?.endsWith(".ts") !== true) return installedCommand("conformance");
  // Prefer the workspace's Node, because the system's may be too old to run TypeScript.
  const node = existsSync("node_modules/.bin/node") ? "node_modules/.bin/node" : "node";
  // Node 22 cannot parse all of the sources.
  const compiler = process.execArgv.includes("tsx") ? " --import tsx" : "";
  return `${node}${compiler} --conditions=@engenho/source ${shellQuote(relative(process.cwd(), script))}`;
}
