/**
 * A workspace's control group. Removing it kills every process in it, however that process was
 * started.
 */

import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, rmdir, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { until } from "../run/until.ts";

/** The mount point of cgroup2, or undefined if it is not mounted. */
export async function controlGroupRoot(): Promise<string | undefined> {
  const mounts = await readFile("/proc/mounts", "utf8");
  return /^\S+ (\S+) cgroup2 /m.exec(mounts)?.[1];
}

/**
 * Creates the workspace's control group, and returns its path. It is named after the workspace, so
 * that `sweep` can find it.
 */
export async function makeControlGroup(directory: string): Promise<string> {
  const root = await controlGroupRoot();
  if (root === undefined) throw new Error("cgroup2 is not mounted");
  const group = join(root, basename(directory));
  // The systemd instances of users must be able to read it.
  await mkdir(group, { mode: 0o755 });
  return group;
}

/**
 * Kills all processes in the workspace's control group, and removes it. Idempotent. Throws an Error
 * after 30 seconds.
 */
export async function removeControlGroup(directory: string): Promise<void> {
  const root = await controlGroupRoot();
  if (root === undefined) return;
  const group = join(root, basename(directory));
  if (!existsSync(group)) return;
  await until(`the processes in ${group} to end`, async () => {
    await writeFile(join(group, "cgroup.kill"), "1").catch(() => undefined);
    await removeTree(group);
    return existsSync(group) ? undefined : true;
  });
}

/** Skips groups that still contain an exiting process. The caller retries. */
async function removeTree(group: string): Promise<void> {
  const entries = await readdir(group, { withFileTypes: true }).catch(() => []);
  for (const entry of entries) if (entry.isDirectory()) await removeTree(join(group, entry.name));
  await rmdir(group).catch(() => undefined);
}
