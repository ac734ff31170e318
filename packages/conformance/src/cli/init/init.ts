/** `conformance init`: creates a plugin package for a new backend. */

import { basename, resolve } from "node:path";
import { installedCommand, UsageError, shellQuote, usesPnpm } from "@engenho/sdk/internal";
import { align } from "../align.ts";
import { readOptions } from "../read-options.ts";
import type { Subcommand } from "../subcommand.ts";
import { kitSource } from "./kit-source.ts";
import { checkPackageName, pluginPrefix, schemeFor } from "./package-name.ts";
import { pnpmAdvice } from "./pnpm-settings.ts";
import { type Project, scaffold } from "./scaffold.ts";
import { scaffoldProgram } from "./scaffold-program.ts";
import { starts } from "./starts.ts";

const startLines = align(starts.map(({ name, purpose }) => [`  --from ${name}`, purpose]));

const help = `Usage: conformance init <directory> [options]

Creates a plugin package for a new backend: its sources, a subject, tests and a CI workflow.
It passes the suite unchanged; then adapt it to your system. The directory must be empty or missing.

For the directory redis, the package is engenho-backend-redis and its addresses start with redis:.
The commands find an installed package by that name.

Choose the start for your kind of system:
${startLines.join("\n")}

Options:
  --from START     one of the starts above (default: map)
  --name NAME      another package name, such as @acme/redis; users then pass --backend
  --language NAME  typescript (default), or python or go for a driver program instead of a package
  --help           print this`;

export const init: Subcommand = {
  name: "init",
  parameters: "<directory>",
  summary: "create a plugin package for a new backend",
  async run(args, terminal) {
    const { values, positionals } = readOptions(args, options);
    if (values.help) {
      terminal.line(help);
      return 0;
    }
    const [path, another] = positionals;
    if (path === undefined) throw new UsageError("no directory given");
    if (another !== undefined) throw new UsageError(`one directory at a time: what is ${another}?`);
    const directory = resolve(path);
    if (values.language !== undefined && values.language !== "typescript") {
      for (const option of ["name", "from"] as const) {
        if (values[option] !== undefined)
          throw new UsageError(`--${option} applies only to --language typescript`);
      }
      for (const line of await scaffoldProgram(path, values.language)) terminal.line(line);
      return 0;
    }
    const start = starts.find((one) => one.name === (values.from ?? "map"));
    if (start === undefined)
      throw new UsageError("--from must be sql, postgres, object-store, log or map");
    const given = checkPackageName(values.name ?? basename(directory));
    const scheme = schemeFor(given);
    const name = checkPackageName(values.name ?? pluginPrefix + scheme);
    const project = { name, scheme, start, kit: kitSource(directory) };
    await scaffold(directory, project);
    for (const line of nextSteps(project, path)) terminal.line(line);
    if (values.from === undefined) {
      const advice =
        "This is the map start. If another fits your system, run init on a new directory:";
      for (const line of ["", advice, ...startLines]) terminal.line(line);
    }
    return 0;
  },
};

const options = {
  from: { type: "string" },
  name: { type: "string" },
  language: { type: "string" },
  help: { type: "boolean", short: "h" },
} as const;

function nextSteps({ name, scheme, start, kit }: Project, directory: string): string[] {
  const files = [
    ...Object.entries(start.sources),
    ["conformance.ts", "names the address that the suite tests"],
  ];
  const address = `${scheme}:${start.server ?? "demo"}`;
  const workspaceSteps = pnpmAdvice(resolve(directory), kit);
  // npm installs the package anywhere. Inside another project Yarn refuses to, and in a workspace
  // pnpm needs those steps first.
  const manager = usesPnpm && workspaceSteps.length === 0 ? "pnpm" : "npm";
  const commands = [
    ...kit.preparation,
    ...(resolve(directory) === process.cwd() ? [] : [`cd ${shellQuote(directory)}`]),
    `${manager} install`,
    ...(start.server === undefined ? [] : [`export TEST_ADDRESS=${address}`]),
    `${manager} run conformance -- --quick`,
  ];
  const backend = shellQuote(`${scheme}=${resolve(directory, "src/index.ts")}`);
  return [
    `Created ${name}.`,
    "",
    ...align(files).map((line) => `  ${line}`),
    "",
    "Next:",
    ...commands.map((line) => `  ${line}`),
    ...workspaceSteps,
    "",
    manager === "pnpm"
      ? "The CI workflow installs with npm ci: change that step to pnpm. Then commit everything."
      : "Commit everything, with package-lock.json: the CI workflow installs from it.",
    "",
    "To use it with kubectl, go back to a project that has the engenho command, and run:",
    `  ${installedCommand("engenho")} serve ${address} --backend ${backend}`,
  ];
}
