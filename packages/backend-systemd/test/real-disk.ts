/**
 * A real filesystem that can lose power. It is mounted in a namespace that ends with this process.
 */

import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { onTestFinished } from "vitest";
import { makeDirectory } from "./support.ts";

export interface RealDisk {
  readonly path: string;
  /** Shuts the filesystem down. Data that was not synced is lost. */
  cutPower(): Promise<unknown>;
  /** Mounts it again, which replays its journal. No file on it may be open. */
  restorePower(): Promise<void>;
}

/** Remounts the filesystem for each line on its standard input. */
const keeper = `
truncate -s 320M image; mkfs.$1 -q image; mkdir mount
device=$(losetup --find --show image)
trap 'losetup --detach $device' EXIT
while mount $device mount && echo && read line; do umount mount; done`;

export async function mountDisk(type: "ext4" | "xfs"): Promise<RealDisk> {
  const cwd = makeDirectory();
  const command = ["--mount", "sh", "-ec", keeper, "sh", type];
  const shell = spawn("/usr/bin/unshare", command, {
    cwd,
    detached: true,
    stdio: ["pipe", "pipe", "inherit"],
  });
  const ended = once(shell, "close");
  onTestFinished(async () => {
    shell.stdin.end();
    await ended;
  });
  const lines = createInterface({ input: shell.stdout })[Symbol.asyncIterator]();
  const mounted = async (): Promise<void> => {
    if ((await lines.next()).done) throw new Error(`no ${type} can be mounted`);
  };
  await mounted();
  const shutdown = [
    `--target=${shell.pid}`,
    "--mount",
    "xfs_io",
    "-xc",
    "shutdown",
    `${cwd}/mount`,
  ];
  return {
    path: `/proc/${shell.pid}/root${cwd}/mount`,
    cutPower: () => promisify(execFile)("nsenter", shutdown),
    restorePower() {
      shell.stdin.write("\n");
      return mounted();
    },
  };
}
