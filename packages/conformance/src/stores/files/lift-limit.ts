/** Gives a process whose files have a soft size limit room again. */

import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";

/** Lifts the limit of this process and its descendants. Returns false if that is impossible. */
export function liftFileSizeLimit(): boolean {
  if (process.platform !== "linux") return false;
  const all = readdirSync("/proc").filter((name) => /^\d+$/.test(name));
  const children = Map.groupBy(all, parentOf);
  // A driver program has inherited the limit, and may itself be started by a script.
  const family = [String(process.pid)];
  for (const pid of family) family.push(...(children.get(pid) ?? []));
  return family.every((pid) => {
    const { status } = spawnSync("prlimit", ["--pid", pid, "--fsize=unlimited:"]);
    return status === 0 || parentOf(pid) === undefined;
  });
}

/** Undefined if the process has ended. */
function parentOf(pid: string): string | undefined {
  try {
    return /^PPid:\s*(\d+)$/m.exec(readFileSync(`/proc/${pid}/status`, "latin1"))?.[1];
  } catch {
    return undefined;
  }
}
