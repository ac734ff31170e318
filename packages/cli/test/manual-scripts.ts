/** The scripts of docs/real-kubernetes.md, which need servers that the manual's own test lacks. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { binFlags } from "@engenho/testbed";
import { bin } from "./support.ts";

export const repository: string = join(import.meta.dirname, "../../..");

/** A program that runs the command from source. */
export const engenhoScript: string = `#!/bin/sh
exec '${process.execPath}' ${binFlags.join(" ")} '${bin}' "$@"
`;

/** Returns the one shell block that contains this text. */
export function scriptWith(text: string): string {
  const page = readFileSync(join(repository, "docs/real-kubernetes.md"), "utf8");
  const blocks = [...page.matchAll(/^```sh no-run\n(.*?)^```$/gms)].map(([, code = ""]) => code);
  const [found, another] = blocks.filter((code) => code.includes(text));
  if (found === undefined || another !== undefined)
    throw new Error(`the page must have exactly one block with ${text}`);
  return found;
}
