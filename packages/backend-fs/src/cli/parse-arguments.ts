/** Parses the command line of `engenho-fs`. */

import { resolve } from "node:path";
import { parseArgs } from "node:util";
import { UsageError } from "@engenho/sdk/internal";
import { bless } from "./bless.ts";
import type { Command, CommandOption, Request } from "./command.ts";
import { doctor } from "./doctor.ts";
import { probe } from "./probe.ts";
import { verify } from "./verify.ts";

const commandOptions: readonly CommandOption[] = ["profile", "durability", "force"];
const commands: readonly Command[] = [doctor, probe, verify, bless];

/** The text of `--help`. */
export const helpText: string = `Usage: engenho-fs <command> <directory> [options]

Checks whether a directory can hold an @engenho/backend-fs store, and whether that store is healthy.

Commands:
${commands.map(({ name, summary }) => `  ${name.padEnd(17)}${summary}`).join("\n")}

Options:
  --profile FILE   doctor, verify: the profile to compare with; bless: the profile to write
  --durability D   doctor, probe, bless: power-loss (default) or process
  --force          bless: replace an existing profile
  --json           print the result as one JSON object
  --version        print the version
  --help           print this help

Probing the filesystem locks the directory and leaves only the file _lock behind. Only doctor works
while the store is open or the directory is read-only. Set NO_COLOR to turn colours off.

Exit status:
  0  success
  1  the check failed: unsupported filesystem, invalid or mismatched profile, corrupt or missing store
  2  the check could not be run: invalid usage, missing directory, store locked, permission denied`;

/** A parsed command line. */
export interface Arguments {
  readonly command: Command;
  readonly request: Request;
  readonly isJson: boolean;
}

/**
 * Returns the parsed command line, `help` or `version`.
 *
 * @throws UsageError if the command line is invalid.
 */
export function parseArguments(args: readonly string[]): Arguments | "help" | "version" {
  const { values, positionals } = read(args);
  if (values.help === true) return "help";
  if (values.version === true) return "version";
  const [name, root, ...more] = positionals;
  if (name === undefined) throw new UsageError("no command given");
  const command = commands.find((candidate) => candidate.name === name);
  if (command === undefined) throw new UsageError(`unknown command "${name}"`);
  if (root === undefined || root === "") throw new UsageError("no directory given");
  if (more.length > 0) throw new UsageError("more than one directory given");
  const { profile, durability, force = false, json = false } = values;
  const unsupported = commandOptions.find(
    (option) => values[option] !== undefined && !command.options.includes(option),
  );
  if (unsupported !== undefined) throw new UsageError(`${name} has no option --${unsupported}`);
  if (durability !== undefined && durability !== "power-loss" && durability !== "process") {
    throw new UsageError(`--durability must be power-loss or process, not "${durability}"`);
  }
  if (profile === "" || (command.needsProfile && profile === undefined)) {
    throw new UsageError(`${name} requires --profile FILE`);
  }
  const path = profile === undefined ? undefined : resolve(profile);
  return {
    command,
    request: { root: resolve(root), durability, profile: path, force },
    isJson: json,
  };
}

function read(args: readonly string[]): ReturnType<typeof parseArgs<typeof config>> {
  try {
    return parseArgs({ ...config, args: [...args] });
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error));
  }
}

const config = {
  allowPositionals: true,
  options: {
    profile: { type: "string" },
    durability: { type: "string" },
    force: { type: "boolean" },
    json: { type: "boolean" },
    version: { type: "boolean" },
    help: { type: "boolean", short: "h" },
  },
} as const;
