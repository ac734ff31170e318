/** Runs a program in its own process group, which never outlives this process. */

import { type ChildProcess, type ChildProcessByStdio, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import type { Readable, Writable } from "node:stream";
import { BackendError } from "../contract/index.ts";
import { maskValues, protectEnvironment } from "../plugin/secret-values.ts";

/**
 * How long to wait for stdout to close after the group was killed. Only a process that left the
 * group can still hold it.
 */
const DRAIN_MS = 1_000;
const MAX_LOG_LINE = 300;

const hasGroups = process.platform !== "win32";

export interface ProcessOptions {
  readonly cwd?: string | undefined;
  readonly environment?: Record<string, string | undefined> | undefined;
}

export class ProcessGroup {
  readonly child: ChildProcessByStdio<Writable, Readable, Readable>;
  /**
   * Resolves when every process of the group is gone, with words such as "exited with status 1".
   */
  readonly ended: Promise<string>;
  #logTail = "";
  #hasExited = false;

  constructor(
    [file = "", ...args]: readonly string[],
    { cwd, environment = process.env }: ProcessOptions,
  ) {
    // In its own group, the program does not get the terminal's Ctrl-C, so the host can still close
    // it in order.
    try {
      this.child = spawn(file, args, { cwd, env: environment, detached: hasGroups, stdio: "pipe" });
    } catch (cause) {
      // Windows refuses scripts and batch files at once, instead of with an error event.
      if (hasGroups) throw cause;
      const reason = `cannot start ${file}: on Windows, the command must begin with an .exe file`;
      throw new BackendError("unsupported", reason, { outcome: "none", cause });
    }
    const { stdin, stderr, pid } = this.child;
    // EPIPE only means that the program has exited, which `ended` reports.
    stdin.on("error", () => {});
    if (environment["ENGENHO_DRIVER_LOG"] === "1") {
      protectEnvironment(environment);
      // Whole lines, because a chunk may end within a secret.
      createInterface({ input: stderr, crlfDelay: Infinity }).on("line", (line) =>
        process.stderr.write(`${maskValues(line)}\n`),
      );
    }
    stderr.setEncoding("utf8").on("data", (text: string) => {
      // A part of a secret could not be masked after a cut.
      this.#logTail = maskValues(this.#logTail + text).slice(-4 * MAX_LOG_LINE);
    });
    const stopReaper = pid !== undefined && hasGroups ? startReaper(pid) : undefined;
    this.ended = this.#waitForEnd().then(async (how) => {
      await stopReaper?.();
      return how;
    });
  }

  /** The last line of stderr, which usually explains a crash. */
  get lastLogLine(): string {
    const line = this.#logTail.trimEnd().split("\n").at(-1) ?? "";
    return line.trim().slice(0, MAX_LOG_LINE);
  }

  /** Kills the whole group, so that the child of a wrapper such as `go run` ends too. */
  kill(): void {
    const { pid } = this.child;
    // After the exit, the number may belong to another process.
    if (pid === undefined || this.#hasExited) return;
    try {
      process.kill(hasGroups ? -pid : pid, "SIGKILL");
    } catch {
      // Nothing is left of the group.
    }
  }

  #waitForEnd(): Promise<string> {
    const { child } = this;
    return new Promise((resolve) => {
      let drainTimer: NodeJS.Timeout | undefined;
      child.once("error", (error: NodeJS.ErrnoException) => resolve(startFailure(error)));
      child.once("exit", () => {
        this.kill();
        this.#hasExited = true;
        drainTimer = setTimeout(() => {
          child.stdout.destroy();
          child.stderr.destroy();
        }, DRAIN_MS);
      });
      child.once("close", (status, signal) => {
        clearTimeout(drainTimer);
        resolve(signal === null ? `exited with status ${status}` : `was killed by ${signal}`);
      });
    });
  }
}

function startFailure({ code }: NodeJS.ErrnoException): string {
  if (code === "ENOENT") return "was not found: check its path, PATH and its #! line";
  if (code === "EACCES") return "is not executable: run chmod +x on it";
  return `could not be started (${code})`;
}

/**
 * Starts a shell that kills the group when this process dies, even by SIGKILL: its stdin then ends
 * without a line. Returns a function that sends the line and waits for the shell to exit.
 */
function startReaper(pid: number): () => Promise<void> {
  const reaper: ChildProcess = spawn("/bin/sh", ["-c", `read line || kill -s KILL -- -${pid}`], {
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
  });
  reaper.stdin?.on("error", () => {});
  const closed = new Promise<void>((resolve) => {
    reaper.once("close", () => resolve());
    // Without a shell, the program still sees its own stdin end.
    reaper.once("error", () => resolve());
  });
  return () => {
    reaper.stdin?.end("\n");
    return closed;
  };
}
