/** The flags `-f` and `-R`, which `apply`, `delete` and `serve` share. */

import { type Command, listOption, type Options, type Terminal } from "../command.ts";
import { readFiles, type ReadManifest } from "./read-files.ts";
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

export function readFileOptions(
  options: Options,
  terminal: Terminal,
): Promise<readonly ReadManifest[]> {
  return readFiles(listOption(options, "filename"), {
    recursive: options["recursive"] === true,
    onSkipped: (directory) =>
      terminal.log(visible(`skipping the subdirectories of ${directory}: add -R to read them`)),
  });
}
