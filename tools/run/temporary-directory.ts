/**
 * Finds a temporary directory on a real disk. On many systems /tmp is in memory, where the
 * directory backend refuses to open.
 */

import { statfsSync } from "node:fs";

/** The type that the kernel gives for tmpfs (linux/magic.h). */
const tmpfs = 0x01021994;

/** The FHS requires this directory to survive a reboot, so it is on a disk. */
const onDisk = "/var/tmp";

/**
 * @param own Where temporary files go by themselves.
 * @returns The same, or where it is memory, a directory that is not.
 */
export function temporaryDirectory(own: string): string {
  return isMemory(own) && !isMemory(onDisk) ? onDisk : own;
}

/** @param directory One that is not there is none. */
function isMemory(directory: string): boolean {
  try {
    return statfsSync(directory).type === tmpfs;
  } catch {
    return true;
  }
}
