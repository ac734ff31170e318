/** `engenho test`: runs the `conformance` command and translates its exit code. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { dirname, extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { BackendError } from "@engenho/sdk";
import { type Command, Findings, UsageError } from "../command.ts";
import { isSuiteInstalled, suitePackage } from "../suite-package.ts";

export const runSuite: Command = {
  name: "test",
  usage: "SUBJECT.ts...",
  help: "run the conformance suite on your backend",
  options: {},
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
    // The suite needs its own process, because it handles signals and uncaught errors and calls
    // exit.
    const child = spawn(process.execPath, [...process.execArgv, program, ...values], {
      stdio: "inherit",
      env: environment,
    });
    void untilInterrupted().then(() => child.kill());
    const [status] = await once(child, "exit");
    if (status === 1) throw new Findings("the suite found failures");
    if (status !== 0) throw new Error("the suite did not finish");
  },
};
