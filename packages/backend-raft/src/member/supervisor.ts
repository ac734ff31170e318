/**
 * Runs a program that exits with this process, even after SIGKILL. A supervising shell reads a pipe
 * that only this process holds open, and kills the program when the pipe closes.
 */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

/** A line on the pipe sends SIGTERM to the program. Closing the pipe sends SIGKILL. */
const script = `
umask 077
exec 3<&0 2>>"$1"
shift
"$@" </dev/null >&2 3<&- &
program=$!
echo "$program"
{
  while read -r line <&3; do kill -TERM "$program"; done
  kill -KILL "$program"
} >/dev/null 2>&1 &
reader=$!
exec 3<&-
wait "$program"
code=$?
kill "$reader" 2>/dev/null
exit "$code"
`;

/** The grace period between SIGTERM and SIGKILL. */
const TIMEOUT_MS = 5_000;

/** A running program. */
export interface SupervisedProcess {
  /** Undefined if the program could not be started. */
  readonly pid: number | undefined;
  /** Resolves when the program exits, with a description such as `exit code 1` or `SIGKILL`. */
  readonly ended: Promise<string>;
  /**
   * Sends SIGTERM, then SIGKILL after the grace period. Resolves when the program has exited.
   * Idempotent.
   */
  stop(): Promise<void>;
}

/**
 * Starts a program and appends its output to a log file.
 *
 * @throws The system error if there is no `/bin/sh`.
 */
export async function startSupervised(
  command: readonly string[],
  options: { readonly environment: NodeJS.ProcessEnv; readonly logFile: string },
): Promise<SupervisedProcess> {
  // Use a separate session, so that terminal signals such as Ctrl-C do not reach the program.
  const supervisor = spawn("/bin/sh", ["-c", script, "supervisor", options.logFile, ...command], {
    env: options.environment,
    stdio: ["pipe", "pipe", "ignore"],
    detached: true,
  });
  supervisor.stdin.on("error", () => {}); // the shell has already exited
  const ended = new Promise<string>((resolve) => {
    supervisor.once("exit", (code, signal) => {
      // If the shell itself was killed, closing the pipe kills the program.
      supervisor.stdin.destroy();
      resolve(signal ?? nameOf(code ?? 0));
    });
  });
  await once(supervisor, "spawn");
  const lines = createInterface({ input: supervisor.stdout });
  const pid = await Promise.race([
    once(lines, "line").then(([line]) => Number(line)),
    ended.then(() => undefined),
  ]);
  lines.close();
  supervisor.stdout.destroy();
  return {
    pid,
    ended,
    async stop() {
      supervisor.stdin.write("end\n");
      const killTimer = setTimeout(() => {
        supervisor.stdin.destroy();
        // The subshell that reads the pipe may be gone. The pid cannot have been reused, because
        // the shell has not reaped it.
        if (pid !== undefined) killIfThere(pid);
      }, TIMEOUT_MS);
      await ended;
      clearTimeout(killTimer);
    },
  };
}

function killIfThere(pid: number): void {
  try {
    process.kill(pid, "SIGKILL");
  } catch {}
}

/** A shell reports death by signal as 128 plus the signal number. */
function nameOf(code: number): string {
  if (code === 128 + 9) return "SIGKILL";
  if (code === 128 + 15) return "SIGTERM";
  return `exit code ${code}`;
}
