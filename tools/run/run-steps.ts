/** Runs steps in stages, reports each result, and leaves no child process behind. */

import { type ChildProcess, spawn } from "node:child_process";
import { appendFileSync } from "node:fs";
import { constants } from "node:os";
import { delimiter, resolve } from "node:path";
import type { Stages, Step } from "./tasks.ts";
import { withoutShell } from "./without-shell.ts";

/** How many steps of one stage run at once. */
const CONCURRENCY = 2;

/** The file in which `.ci/run` collects the times. Tasks that a test runs must not add to it. */
const { ENGENHO_STEP_TIMES: timesFile } = process.env;
delete process.env["ENGENHO_STEP_TIMES"];

/**
 * Runs the stages one after another, in the current directory; the first failure ends it all.
 * @returns The exit code.
 */
export async function runSteps(stages: Stages): Promise<number> {
  const children = new Set<ChildProcess>();
  let exitCode = 0;
  const stop = (signal: NodeJS.Signals): void => {
    for (const child of children) child.kill(signal);
  };
  const interrupted = (signal: NodeJS.Signals): void => {
    exitCode = 128 + constants.signals[signal];
    stop(signal);
  };

  const work = async (queue: Step[]): Promise<void> => {
    for (let step = queue.shift(); step !== undefined && exitCode === 0; step = queue.shift()) {
      const { code, output, seconds } = await runStep(step, children);
      if (exitCode !== 0) return; // Stopped because of another: not this step's fault.
      if (timesFile) appendFileSync(timesFile, `${seconds.padStart(8)} s  ${step.name}\n`);
      if (code !== 0 || !step.hasLastWord) {
        console.log(`${code === 0 ? "✓" : "✗"} ${step.name} (${seconds} s)`);
      }
      if (code === 0) continue;
      exitCode = code;
      // A live step has already printed its own errors, unless it could not start.
      const details = [output, step.live ? "" : `Failed: ${step.command.join(" ")}`];
      console.error(details.filter((line) => line !== "").join("\n"));
      stop("SIGTERM");
    }
  };

  process.on("SIGINT", interrupted).on("SIGTERM", interrupted);
  for (const stage of stages) {
    const queue = [...stage];
    await Promise.all(Array.from({ length: CONCURRENCY }, () => work(queue)));
    if (exitCode !== 0) break;
  }
  process.off("SIGINT", interrupted).off("SIGTERM", interrupted);
  return exitCode;
}

/** @param children Holds the child while it runs. */
function runStep(
  { command, environment, name, live, announce }: Step,
  children: Set<ChildProcess>,
): Promise<{ code: number; output: string; seconds: string }> {
  const [file = "", ...args] = withoutShell(command);
  const started = performance.now();
  if (announce !== undefined) console.log(`… ${announce}`);
  if (live) console.log(`▶ ${name}`);
  return new Promise((settle) => {
    const child = spawn(file, args, {
      env: {
        ...process.env,
        ...environment,
        PATH: `${resolve("node_modules/.bin")}${delimiter}${process.env.PATH}`,
      },
      stdio: live ? "inherit" : ["ignore", "pipe", "pipe"],
    });
    children.add(child);
    const output: string[] = [];
    const keep = (text: string) => output.push(text);
    child.stdout?.setEncoding("utf8").on("data", keep);
    child.stderr?.setEncoding("utf8").on("data", keep);
    child.on("error", (error) => output.push(error.message));
    child.on("close", (code) => {
      children.delete(child);
      const seconds = ((performance.now() - started) / 1000).toFixed(1);
      settle({
        code: code === null || code < 0 ? 1 : code,
        output: output.join("").trim(),
        seconds,
      });
    });
  });
}
