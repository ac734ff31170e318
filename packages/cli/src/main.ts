/** The command `engenho`, apart from the process that it runs in. */

import { parseArgs } from "node:util";
import { BackendError } from "@engenho/sdk";
import { type Command, Findings, textOption, type Terminal, UsageError } from "./command.ts";
import { apply } from "./commands/apply.ts";
import { completionOf } from "./commands/completion.ts";
import { remove } from "./commands/delete.ts";
import { diff } from "./commands/diff.ts";
import { doctor } from "./commands/doctor.ts";
import { get } from "./commands/get.ts";
import { runSuite } from "./commands/run-suite.ts";
import { serve } from "./commands/serve.ts";
import { copy, restore, snapshot } from "./commands/snapshots.ts";
import { watch } from "./commands/watch.ts";
import { addressHelp } from "./store-address.ts";
import { alignedRows } from "./table-text.ts";
import { visible } from "./visible.ts";

const working = [serve, apply, get, watch, remove, snapshot, restore, copy, diff, doctor, runSuite];
const commands: readonly Command[] = [...working, completionOf(working)];

const exitCodes = {
  0: "success",
  1: "the command failed",
  2: "the command line is wrong",
  3: "diff found differences, doctor problems, or test failures",
} as const;

export type ExitStatus = keyof typeof exitCodes;

/** Runs the command to its exit status. */
export async function main(args: readonly string[], terminal: Terminal): Promise<ExitStatus> {
  const [name = "--help", ...rest] = args;
  if (name === "--help" || name === "-h" || name === "help") {
    terminal.print(overview());
    return 0;
  }
  const command = commands.find((one) => one.name === name);
  try {
    if (command === undefined) throw new UsageError(`there is no command ${name}`);
    if (command.passesArguments) {
      await command.run(rest, {}, terminal);
      return 0;
    }
    const help = { type: "boolean", short: "h", help: "shows this" } as const;
    const options = { ...command.options, help };
    const parsed = parse(rest, options);
    if (parsed.values["help"] === true) {
      terminal.print(helpOf({ ...command, options }));
      return 0;
    }
    for (const [long, { choices }] of Object.entries(command.options)) {
      const value = textOption(parsed.values, long);
      if (value !== undefined && choices?.includes(value) === false)
        throw new UsageError(`--${long} takes ${choices.join(", ")}`);
    }
    await command.run(parsed.positionals, parsed.values, terminal);
    return 0;
  } catch (error) {
    const start = `engenho${command === undefined ? "" : ` ${name}`}`;
    if (error instanceof UsageError) {
      terminal.tell(`${start}: ${visible(error.message)} (see ${start} --help)`);
      return 2;
    }
    const message = BackendError.is(error) ? error.reason : (error as Error).message;
    terminal.tell(`${start}: ${visible(message)}`);
    return error instanceof Findings ? 3 : 1;
  }
}

function parse(
  args: readonly string[],
  options: Command["options"],
): ReturnType<typeof parseArgs<{ options: Command["options"]; allowPositionals: true }>> {
  try {
    return parseArgs({ args: [...args], options, allowPositionals: true });
  } catch (error) {
    throw new UsageError((error as Error).message.split(". ")[0], { cause: error });
  }
}

function overview(): string {
  const list = commands.map(({ name, usage, help }) => [`  engenho ${name} ${usage}`, help]);
  const addresses = addressHelp.map(([address, meaning]) => [`  ${address}`, meaning]);
  return [
    "Works on stores of Kubernetes-like resources.\n",
    ...alignedRows(list),
    "\nStores have addresses:\n",
    ...alignedRows(addresses),
    "\nExit codes:\n",
    ...Object.entries(exitCodes).map(([code, meaning]) => `  ${code}   ${meaning}`),
    "\nengenho COMMAND --help shows the options of a command.",
  ].join("\n");
}

function helpOf({ name, usage, help, options }: Command): string {
  const rows = Object.entries(options).map(([long, option]) => {
    const short = option.short === undefined ? "    " : `-${option.short}, `;
    const value = option.value === undefined ? "" : ` ${option.choices?.join("|") ?? option.value}`;
    return [`  ${short}--${long}${value}`, option.help];
  });
  return [`engenho ${name} ${usage}: ${help}\n`, ...alignedRows(rows)].join("\n");
}
