/** `engenho test`: the `conformance` command, with this command's exit codes. */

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
  help: "runs the conformance suite on a backend of yours",
  options: {},
  passesArguments: true,
  async run(values, _, { environment, untilEnded }) {
    if (values.length === 0)
      throw new UsageError("it takes a subject file; engenho test init makes one");
    if (!isSuiteInstalled()) {
      const reason = `engenho test needs the package ${suitePackage}: install it where this command is installed`;
      throw new BackendError("unsupported", reason);
    }
    const main = fileURLToPath(import.meta.resolve(suitePackage));
    const program = join(dirname(main), `cli/bin${extname(main)}`);
    // In its own process: the suite takes over signals, uncaught errors and the exit.
    const child = spawn(process.execPath, [...process.execArgv, program, ...values], {
      stdio: "inherit",
      env: environment,
    });
    void untilEnded().then(() => child.kill());
    const [status] = await once(child, "exit");
    if (status === 1) throw new Findings("the suite found failures");
    if (status !== 0) throw new Error("the suite reached no verdict");
  },
};
