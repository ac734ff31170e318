/** `engenho test`: runs the `conformance` command and translates its exit code. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { dirname, extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { BackendError } from "@engenho/sdk";
import { otherRuntime } from "@engenho/sdk/internal";
import { isClusterFile, readOneFace } from "../cluster-file/read-cluster-file.ts";
import { type Command, Findings, UsageError } from "../command.ts";
import { distinctParts } from "../mix/parts.ts";
import { checkTestable } from "../mix/suite-plugin.ts";
import { isSuiteInstalled, suitePackage } from "../suite-package.ts";

const runtimeOptions = otherRuntime?.options ?? process.execArgv;

export const runSuite: Command = {
  name: "test",
  usage: "SUBJECT.ts | ADDRESS | cluster.yaml",
  help: "run the conformance suite on your backend or mix",
  // The usual ones. The suite's own --help lists all.
  options: {
    smoke: { type: "boolean", help: "run only the basic requirements" },
    quick: { type: "boolean", help: "run only small scenarios" },
    full: { type: "boolean", help: "run more random cases and kill tests" },
    thorough: { type: "boolean", help: "run varied and larger scenarios" },
    profile: { type: "string", help: "run only this profile" },
    filter: { type: "string", help: "run only matching requirements" },
    skip: { type: "string", help: "leave out matching requirements" },
    failed: { type: "boolean", help: "run only what failed last time" },
    list: { type: "boolean", help: "print the selected requirements" },
    bail: { type: "boolean", help: "stop at the first failure" },
    exec: { type: "string", help: "test this driver program" },
    workers: { type: "string", help: "the number of processes" },
    seed: { type: "string", help: "the seed of all random choices" },
    timeout: { type: "string", help: "seconds that a check may go without progress" },
    report: { type: "string", help: "write reports to this directory" },
    verbose: { type: "boolean", help: "print every result" },
  },
  passesArguments: true,
  async run(values, _, { environment, untilInterrupted }) {
    if (values.length === 0)
      throw new UsageError("no subject file given: create one with engenho test init");
    if (!isSuiteInstalled()) {
      const reason = `engenho test needs the package ${suitePackage}: install it where this command is installed`;
      throw new BackendError("unsupported", reason);
    }
    const main = fileURLToPath(import.meta.resolve(suitePackage));
    const program = join(dirname(main), `cli/bin${extname(main)}`);
    const { args, env } = await withMixes(values, environment);
    // The suite needs its own process, because it handles signals and uncaught errors and calls
    // exit.
    const child = spawn(process.execPath, [...runtimeOptions, program, ...args], {
      stdio: "inherit",
      env,
    });
    void untilInterrupted().then(() => child.kill());
    const [status] = await once(child, "exit");
    if (status === 1) throw new Findings("the suite found failures");
    if (status === 2 && (await refusesOptions(program, args, env)))
      throw new UsageError("the command line is invalid");
    if (status !== 0) throw new Error("the suite did not finish");
  },
};

/**
 * The suite exits with 2 both for an invalid option and for a run that broke off. With `--help`, it
 * checks its options and runs nothing, which tells the two apart in any version of the suite.
 */
async function refusesOptions(
  program: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
): Promise<boolean> {
  const options = args.includes("--") ? args.slice(0, args.indexOf("--")) : args;
  const child = spawn(process.execPath, [...runtimeOptions, program, ...options, "--help"], {
    stdio: "ignore",
    env,
  });
  const [status] = await once(child, "exit");
  return status === 2;
}

/** The suite cannot read cluster files, so each becomes an address of a plugin that can. */
async function withMixes(
  values: readonly string[],
  environment: NodeJS.ProcessEnv,
): Promise<{ readonly args: readonly string[]; readonly env: NodeJS.ProcessEnv }> {
  // The command line of a driver program may end in the name of a YAML file.
  const isProgram = values.some((value) => /^--exec(?:=|$)/.test(value));
  const files = isProgram ? [] : values.filter((one) => !one.startsWith("-") && isClusterFile(one));
  if (files.length === 0) return { args: values, env: environment };
  const options = { backend: { type: "string", multiple: true } } as const;
  const { backend = [] } = parseArgs({ args: [...values], options, strict: false }).values;
  // The plugin opens the parts itself, and only the variable reaches it.
  const backends = [environment["ENGENHO_BACKENDS"] ?? "", ...backend].join("\n");
  const env = { ...environment, ENGENHO_BACKENDS: backends };
  for (const file of files) {
    const { store } = await readOneFace(file, { environment: env });
    for (const part of distinctParts({ ...store.value, retired: [] })) checkTestable(part);
  }
  const plugin = join(import.meta.dirname, `../mix/suite-plugin${extname(import.meta.filename)}`);
  const args = values.map((value) => (files.includes(value) ? `mix:${value}` : value));
  const mixBackend = `mix=${plugin}`;
  // The variable lets the suite print its commands as the user would type them.
  return {
    args: [...args, "--backend", mixBackend],
    env: { ...env, ENGENHO_MIX_BACKEND: mixBackend },
  };
}
