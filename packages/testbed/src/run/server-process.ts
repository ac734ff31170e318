/** A server process and its log. */

import { spawn } from "node:child_process";
import { closeSync, openSync, readdirSync, readFileSync } from "node:fs";

/** A process that was started. */
export interface ServerProcess {
  /** The ID of the program itself, not of a shell or wrapper. */
  readonly pid: number;
  /** True until it exits, even while it is paused with SIGSTOP. */
  readonly running: boolean;
  /** Resolves when it has exited. */
  readonly ended: Promise<void>;
  /** Sends a signal. Does nothing if it has exited. */
  signal(signal: NodeJS.Signals): void;
}

/** The user and group that a process runs as. */
export interface ProcessUser {
  readonly uid: number;
  readonly gid: number;
}

/** Starts a program and appends its output to a file. Rejects if it cannot be started. */
export async function startProcess(
  file: string,
  args: readonly string[],
  options: {
    readonly environment: NodeJS.ProcessEnv;
    readonly logFile: string;
    readonly user?: ProcessUser | undefined;
  },
): Promise<ServerProcess> {
  const log = openSync(options.logFile, "a");
  const child = spawn(file, args, {
    ...options.user,
    env: options.environment,
    stdio: ["ignore", log, log],
  });
  closeSync(log);
  child.unref();
  const ended = new Promise<void>((resolve) => void child.once("exit", () => resolve()));
  const pid = await new Promise<number>((resolve, reject) => {
    child.once("error", reject);
    child.once("spawn", () => resolve(child.pid ?? 0));
  });
  return {
    pid,
    // The child keeps this process alive only while a caller waits for it to exit.
    get ended() {
      child.ref();
      return ended;
    },
    get running() {
      return child.exitCode === null && child.signalCode === null;
    },
    signal: (signal) => {
      if (child.kill(signal) && signal === "SIGSTOP") waitUntilStopped(pid);
    },
  };
}

/**
 * SIGSTOP stops a process one thread at a time. Until the last thread has stopped, the server may
 * still respond.
 */
function waitUntilStopped(pid: number): void {
  const tasks = `/proc/${pid}/task`;
  // A thread that is waiting for the disk (state D) stops before it runs again.
  const runs = (task: string): boolean =>
    /\) [RS] /.test(readFileSync(`${tasks}/${task}/stat`, "utf8"));
  try {
    while (readdirSync(tasks).some(runs))
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1);
  } catch {
    // The process has exited, or this system has no /proc.
  }
}

/** The last lines of a log, for error messages. */
export function endOfLog(logFile: string, lines = 5): string {
  return readFileSync(logFile, "utf8").trim().split("\n").slice(-lines).join("\n");
}
