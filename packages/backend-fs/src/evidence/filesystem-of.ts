/** Finds the name of a directory's filesystem. */

import { execFile } from "node:child_process";
import { statfs } from "node:fs/promises";
import { promisify } from "node:util";
import { isWindows } from "../windows.ts";
import { filesystemName } from "./filesystem-types.ts";

/** macOS numbers its filesystem types at boot, so they are looked up once. */
const namesOnMac = new Map<number, Promise<string | undefined>>();

/** Such as `ext` or `apfs`, or the number of the type as `0x…`. Node cannot tell on Windows. */
export async function filesystemOf(directory: string): Promise<string> {
  if (isWindows) return "unknown";
  const { type } = await statfs(directory);
  if (process.platform !== "darwin") return filesystemName(type);
  const name = await namesOnMac.getOrInsertComputed(type, () => askMount(directory));
  return name ?? filesystemName(type);
}

async function askMount(directory: string): Promise<string | undefined> {
  const run = promisify(execFile);
  try {
    const [df, mount] = await Promise.all([run("/bin/df", ["-P", directory]), run("/sbin/mount")]);
    return typeInMountTable(df.stdout, mount.stdout);
  } catch {
    return undefined;
  }
}

/**
 * @param df The output of `df -P DIRECTORY`, whose last column is the mount point.
 * @param mount Lines such as `/dev/disk3s5 on /System/Volumes/Data (apfs, local, journaled)`.
 */
export function typeInMountTable(df: string, mount: string): string | undefined {
  const point = /\d%\s+(\/.*)$/m.exec(df)?.[1];
  const line = mount.split("\n").findLast((each) => each.includes(` on ${point} (`));
  return /\((\w+)[^(]*\)$/.exec(line ?? "")?.[1];
}
