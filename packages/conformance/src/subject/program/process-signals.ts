/**
 * Pauses and kills the process group of a driver program. Everything here blocks, so that no other
 * write starts meanwhile.
 */

import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";

export const hasProcessGroups: boolean = process.platform !== "win32";

/** A process in uninterruptible disk sleep can delay a signal. */
const SIGNAL_TIMEOUT_MS = 20_000;

/** Runs an action while every process of these groups is stopped. */
export function whilePaused(groups: readonly number[], action: () => void): void {
  try {
    // Stopped, stopped by a tracer, zombie or dead.
    signalAndWait(groups, "SIGSTOP", "TtZX");
    action();
  } finally {
    for (const group of groups) send(group, "SIGCONT");
  }
}

/** Returns when the processes are dead, so that their locks are released. */
export function killGroups(groups: readonly number[]): void {
  signalAndWait(groups, "SIGKILL", "ZX");
}

/** `process.kill` returns before the signal has taken effect in every thread. */
function signalAndWait(
  groups: readonly number[],
  signal: NodeJS.Signals,
  finalStates: string,
): void {
  if (groups.length === 0) return;
  const deadline = performance.now() + SIGNAL_TIMEOUT_MS;
  const sleeper = new Int32Array(new SharedArrayBuffer(4));
  for (const group of groups) send(group, signal);
  while (!threadStates(groups).every((state) => finalStates.includes(state))) {
    if (performance.now() > deadline)
      throw new Error(`the driver program did not react to ${signal}`);
    Atomics.wait(sleeper, 0, 0, 1);
  }
}

/** Does not wait for the signal to take effect. */
export function send(group: number, signal: NodeJS.Signals): void {
  try {
    process.kill(-group, signal);
  } catch {
    // The group is already gone.
  }
}

/** The one-letter state of every thread in the groups. */
function threadStates(groups: readonly number[]): readonly string[] {
  if (process.platform !== "linux") {
    const lines = execFileSync("ps", ["-A", "-o", "pgid=", "-o", "state="], { encoding: "utf8" });
    const rows = [...lines.matchAll(/(\d+) +(\w)/g)];
    return rows
      .filter(([, group]) => groups.includes(Number(group)))
      .map(([, , state = ""]) => state);
  }
  return entriesOf("/proc")
    .filter((pid) => /^\d+$/.test(pid) && groups.includes(statusOf(`/proc/${pid}`)?.group ?? 0))
    .flatMap((pid) => entriesOf(`/proc/${pid}/task`).map((thread) => `/proc/${pid}/task/${thread}`))
    .flatMap((path) => statusOf(path)?.state ?? []);
}

/** Undefined if the process or thread is gone. */
function statusOf(path: string): { readonly state: string; readonly group: number } | undefined {
  try {
    const stat = readFileSync(`${path}/stat`, "latin1");
    // The name in parentheses may contain anything.
    const [state = "", , group] = stat.slice(stat.lastIndexOf(")") + 2).split(" ", 3);
    return { state, group: Number(group) };
  } catch {
    return undefined;
  }
}

function entriesOf(directory: string): readonly string[] {
  try {
    return readdirSync(directory);
  } catch {
    return [];
  }
}
