/** Runs a command line that starts `engenho serve`, as a user's terminal would. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { kubectl, serverForTests } from "@engenho/testbed";
import { expect, onTestFinished } from "vitest";
import { runCommand } from "../run-command.ts";

/** Undefined if this machine has no kubectl, which is an error with `CI=true`. */
export const realKubectl = await serverForTests(kubectl);

export interface Served {
  readonly kubeconfig: string;
  /** Runs the real kubectl, expects it to succeed, and returns its output. */
  kubectl(...args: readonly string[]): Promise<string>;
  /** Presses Ctrl-C, and returns everything that the command printed. */
  stop(): Promise<string>;
}

export async function serve(script: string, cwd: string, env: NodeJS.ProcessEnv): Promise<Served> {
  // Ctrl-C reaches the whole foreground process group.
  const child = spawn("bash", ["-euc", script], {
    cwd,
    env,
    detached: true,
    stdio: ["ignore", "pipe", "pipe"],
  });
  // Not "exit": npm may exit before the command does.
  const closed = once(child, "close");
  let output = "";
  const kubeconfig = await new Promise<string>((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (chunk) => {
        output += chunk;
        const path = /^export KUBECONFIG=(.*)\n/m.exec(output)?.[1];
        if (path !== undefined) resolve(path);
      });
    }
    void closed.then(() => reject(new Error(`${script} has exited:\n${output}`)));
  });
  let stopped: Promise<string> | undefined;
  const stop = (): Promise<string> => {
    if (stopped === undefined && child.pid !== undefined) process.kill(-child.pid, "SIGINT");
    return (stopped ??= closed.then(() => output));
  };
  onTestFinished(async () => void (await stop()));
  return {
    kubeconfig,
    stop,
    async kubectl(...args) {
      const options = ["--kubeconfig", kubeconfig, "--cache-dir", join(cwd, ".kubectl")];
      const result = await runCommand(realKubectl?.path ?? "kubectl", [...options, ...args], cwd);
      expect(result.code, result.output).toBe(0);
      return result.output;
    },
  };
}
