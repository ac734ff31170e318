/** The reference of each command names every subcommand and flag that its help shows. */

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { conformanceBin, engenhoBin } from "@engenho/testbed";
import { expect, test } from "vitest";
import { runOrThrow } from "../../tools/workspace/run-or-throw.ts";

const repository = join(import.meta.dirname, "../..");

function flagsIn(text: string): ReadonlySet<string> {
  return new Set(text.match(/(?<![\w-])(?:--[a-z][a-z-]*|-[a-zA-Z])(?![\w-])/g));
}

test.for([
  {
    page: "command.md",
    program: engenhoBin,
    // `engenho test --help` is the suite's help.
    subcommand: /(?<=^ {2}engenho )(?!test )[a-z]+/gm,
    flagOfSubcommand: "--exact",
  },
  {
    page: "suite.md",
    program: conformanceBin,
    subcommand: /(?<=^Subcommands.*\n(?: .*\n)* {2})[a-z]+/gm,
    flagOfSubcommand: "--language",
  },
])("$page names every flag", async ({ page, program, subcommand, flagOfSubcommand }) => {
  const run = (...args: readonly string[]) =>
    runOrThrow(process.execPath, [program, ...args], repository);
  let help = await run("--help");
  const subcommands = help.match(subcommand) ?? [];
  for (const name of subcommands) help += await run(name, "--help");
  expect(flagsIn(help)).toContain(flagOfSubcommand);

  // A flag that only occurs in an example is not explained.
  const text = readFileSync(join(repository, "docs", page), "utf8").replaceAll(
    /^```.*?^```/gms,
    "",
  );
  const named = flagsIn(text);
  expect([...flagsIn(help)].filter((flag) => !named.has(flag))).toEqual([]);
  expect(subcommands.filter((name) => !text.includes(`\`${name}`))).toEqual([]);
});
