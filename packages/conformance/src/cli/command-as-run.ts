/** Works out how the user invoked the command. */

import { relative } from "node:path";
import { installedCommand, shellQuote } from "@engenho/sdk/internal";

/** Such as `npx conformance`, or the Node command line when running from TypeScript source. */
export function commandAsRun(script: string | undefined): string {
  if (script?.endsWith(".ts") !== true) return installedCommand("conformance");
  return `node --conditions=@engenho/source ${shellQuote(relative(process.cwd(), script))}`;
}
