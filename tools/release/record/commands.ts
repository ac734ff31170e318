/** Asks the built commands what they offer. */

import { join } from "node:path";
import { publishedPackages } from "../../workspace/published-packages.ts";
import { runOrThrow } from "../../workspace/run-or-throw.ts";

/** Returns the flags of each command and subcommand, such as `engenho serve`. */
export async function recordCommands(
  repository: string,
): Promise<Record<string, readonly string[]>> {
  const flags: Record<string, readonly string[]> = {};
  for (const [name, program] of programsIn(repository)) {
    const help = await run(program, ["--help"], repository);
    flags[name] = flagsIn(help);
    for (const subcommand of subcommandsIn(help, name)) {
      const ownHelp = await run(program, [subcommand, "--help"], repository);
      flags[`${name} ${subcommand}`] = flagsIn(ownHelp);
    }
  }
  return flags;
}

/** Returns the level of each requirement, by its id. */
export async function requirementLevels(repository: string): Promise<Record<string, string>> {
  const program = programsIn(repository).get("conformance") ?? "";
  const requirements: readonly { readonly id: string; readonly level: string }[] = JSON.parse(
    await run(program, ["list", "--json"], repository),
  );
  return Object.fromEntries(requirements.map(({ id, level }) => [id, level]));
}

function programsIn(repository: string): ReadonlyMap<string, string> {
  return new Map(
    publishedPackages(repository).flatMap(({ directory, manifest }) =>
      Object.entries(manifest.bin ?? {}).map(([name, path]) => [name, join(directory, path)]),
    ),
  );
}

function run(program: string, args: readonly string[], cwd: string): Promise<string> {
  return runOrThrow(process.execPath, [program, ...args], cwd);
}

function flagsIn(help: string): readonly string[] {
  const definitions = help.matchAll(/^ +((?:--?[a-zA-Z][\w-]*(?: [A-Z=]+)?(?:, )?)+)/gm);
  return [...definitions].flatMap(([, names = ""]) => names.match(/(?<![\w-])--?[\w-]+/g) ?? []);
}

/** A help lists subcommands either after the command's name, or under a heading. */
function subcommandsIn(help: string, name: string): readonly string[] {
  const section = /^(?:Subc|C)ommands\b.*\n((?: .*\n)+)/m.exec(help)?.[1];
  const lines =
    section?.matchAll(/^ {2}([a-z]+)/gm) ??
    help.matchAll(new RegExp(`^ {2}${name} ([a-z]+)`, "gm"));
  const subcommands = [...lines].map(([, subcommand = ""]) => subcommand);
  if (subcommands.length === 0) throw new Error(`the help of ${name} lists no subcommand`);
  return subcommands;
}
