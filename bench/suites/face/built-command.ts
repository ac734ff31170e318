/**
 * Users run compiled JavaScript. Running the sources would also measure the stripping of their
 * types.
 */

import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";

/** The entry point of `engenho`. `npm run bench` builds it first. */
export const command = join(import.meta.dirname, "../../../packages/cli/dist/bin.js");

/** Preloaded into a process, so that it reports its own CPU time when it exits. */
const reportCpu = `data:text/javascript,process.on("exit", () => console.error("cpu", Object.values(process.cpuUsage()).reduce((a, b) => a + b)))`;

/** Runs Node with these arguments, and resolves to the CPU time that it used. */
export async function cpuSecondsOf(args: readonly string[]): Promise<number> {
  const options = { cwd: import.meta.dirname, maxBuffer: Number.POSITIVE_INFINITY };
  const all = ["--import", reportCpu, ...args];
  const { stderr } = await promisify(execFile)(process.execPath, all, options);
  return Number(/^cpu (\d+)$/m.exec(stderr)?.[1]) / 1e6;
}
