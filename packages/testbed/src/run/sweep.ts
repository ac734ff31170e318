/**
 * Kills a workspace's processes and removes its files. It finds them through /proc, so it needs no
 * bookkeeping.
 */

import { readdir, readFile, rm } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { runProgram } from "../servers/run-program.ts";
import { removeControlGroup } from "../systemd/control-groups.ts";

/**
 * The environment variable that every process of a workspace carries, with the workspace's
 * directory as its value. Children inherit it, so that none is missed, however it was started.
 */
export const mark = "ENGENHO_TESTBED_WORKSPACE";

/** Idempotent. Resolves when no process, mount or file of the workspace is left. */
export async function sweep(directory: string): Promise<void> {
  // Repeat, because a process can start another one just before it is killed.
  for (let left = await marked(directory); left.length > 0; left = await marked(directory)) {
    for (const pid of left) kill(pid);
    // A dying process loses its environment before it releases its locks and ports.
    for (const pid of left) while (!(await hasExited(pid))) await sleep(5);
  }
  // Processes that a systemd started do not inherit the variable, so they are found by control
  // group.
  await removeControlGroup(directory);
  for (const place of await mountsBelow(directory)) await runProgram("umount", ["--lazy", place]);
  await rm(directory, { recursive: true, force: true });
}

/**
 * The processes that have the workspace's variable. A zombie has no environment, so it is not
 * included.
 */
async function marked(directory: string): Promise<readonly number[]> {
  const names = await readdir("/proc");
  const pids = names.map(Number).filter((pid) => pid > 0 && pid !== process.pid);
  const carry = await Promise.all(
    pids.map(async (pid) => {
      // This fails for another user's process, and for one that has just exited.
      const environment = await readFile(`/proc/${pid}/environ`, "latin1").catch(() => "");
      return environment.split("\0").includes(`${mark}=${directory}`);
    }),
  );
  return pids.filter((_, index) => carry[index]);
}

/** The first thread can be a zombie while the others still hold the process's files. */
async function hasExited(pid: number): Promise<boolean> {
  const status = await readFile(`/proc/${pid}/status`, "latin1").catch(() => undefined);
  return status === undefined || (/^State:\tZ/m.test(status) && /^Threads:\t1$/m.test(status));
}

function kill(pid: number): void {
  try {
    process.kill(pid, "SIGKILL");
  } catch {
    return; // It has already exited.
  }
}

/** Returns the newest mounts first, because they can be inside older ones. */
async function mountsBelow(directory: string): Promise<readonly string[]> {
  const lines = (await readFile("/proc/self/mounts", "utf8")).split("\n");
  const places = lines.map((line) => line.split(" ")[1] ?? "");
  return places.filter((place) => place.startsWith(`${directory}/`)).reverse();
}
