/** Starts `child.ts` and reads its output. */

import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { onTestFinished } from "vitest";

/** A child that opens a root. */
export interface Child {
  readonly pid: number;
  /** Writes a line to its standard input. */
  say(line: string): void;
  /** Its next line of output, or undefined once it has exited. */
  nextLine(): Promise<string | undefined>;
  /** Stops it with `SIGKILL` or by closing its input, and resolves when it has exited. */
  end(how: "kill -9" | "input"): Promise<void>;
}

/**
 * Starts a child, which is killed at the end of the test if it is still running.
 *
 * @param user The uid to run as. Default: this process's.
 */
export function startChild(
  task: "hold" | "write" | "inspect" | "race" | "script" | "script-journal",
  root: string,
  user?: number,
): Child {
  const file = fileURLToPath(new URL("./child.ts", import.meta.url));
  const child = spawn(process.execPath, ["--conditions=@engenho/source", file, task, root], {
    stdio: ["pipe", "pipe", "inherit"],
    ...(user === undefined ? {} : { uid: user, gid: user }),
  });
  const ended = new Promise<void>((resolve) => void child.once("close", () => resolve()));
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  const end: Child["end"] = async (how) => {
    if (how === "kill -9") child.kill("SIGKILL");
    else child.stdin.end();
    await ended;
  };
  onTestFinished(() => end("kill -9"));
  const say: Child["say"] = (line) => void child.stdin.write(`${line}\n`);
  return { pid: child.pid ?? -1, say, end, nextLine: async () => (await lines.next()).value };
}
