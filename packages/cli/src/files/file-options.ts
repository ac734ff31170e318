/** The flags `-f` and `-R`, which `apply`, `delete` and `serve` share. */

import { type Command, listOption, type Options, type Terminal } from "../command.ts";
import { readFiles, type ReadManifest } from "./read-files.ts";
import { skippedManifests } from "./skipped-manifests.ts";
import { visible } from "../terminal/visible.ts";

export const fileOptions: Command["options"] = {
  filename: {
    type: "string",
    short: "f",
    multiple: true,
    value: "FILE",
    help: "manifests: a file, a directory, a glob pattern, or - for standard input; repeatable",
  },
  recursive: { type: "boolean", short: "R", help: "also read the subdirectories of -f" },
};

export async function readFileOptions(
  options: Options,
  terminal: Terminal,
): Promise<readonly ReadManifest[]> {
  const values = listOption(options, "filename");
  const depth = { recursive: options["recursive"] === true };
  const advice = { subdirectories: "add -R to read them", path: "name it with -f to read it" };
  for (const line of await skippedManifests(values, depth, advice)) terminal.log(visible(line));
  return readFiles(values, depth);
}
