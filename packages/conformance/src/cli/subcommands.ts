/** All subcommands. To test a module with one of these names, give its path: `./list`. */

import { align } from "./align.ts";
import { bench } from "./bench/bench.ts";
import { explain } from "./explain/explain.ts";
import { init } from "./init/init.ts";
import { interop } from "./interop/interop.ts";
import { list } from "./list/list.ts";
import type { Subcommand } from "./subcommand.ts";

export const subcommands: readonly Subcommand[] = [init, explain, list, interop, bench];

/** The subcommands' section of `--help`. */
export const subcommandHelp: string = align(
  subcommands.map(({ name, parameters, summary }) => [
    `  ${`${name} ${parameters}`.trimEnd()}`,
    summary,
  ]),
).join("\n");
