/**
 * Mounts real filesystems for a test. Each is unmounted when the test ends or its process is
 * killed.
 */

import { execFile, spawn } from "node:child_process";
import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { onTestFinished } from "vitest";
import { makeDirectory } from "./support.ts";

/** Shell commands that mount a filesystem at $mount, using $work as a scratch directory. */
const recipes = {
  /** In memory. */
  tmpfs: "mount -t tmpfs -o size=1m tmpfs $mount",
  /** Case-insensitive, without hard or symbolic links. */
  exfat: `truncate -s 8M $work/image; mkfs.exfat $work/image >/dev/null
    device=$(losetup --find --show $work/image); mount.exfat-fuse $device $mount >/dev/null 2>&1`,
  /**
   * Ignores case, lists every name in lower case, and refuses the names that Windows refuses.
   *
   * The driver cycles through the free inode numbers, and a new disk has only a few. If a `mkdir`
   * gets the number of a directory whose `rmdir` has not yet returned, it fails with ESTALE.
   * Creating and removing many files first makes the cycle long.
   */
  ntfs: `truncate -s 1G $work/image; mkntfs --quiet --fast --force $work/image >/dev/null 2>&1
    lowntfs-3g -o ignore_case,windows_names,big_writes $work/image $mount
    mkdir $mount/filler; (cd $mount/filler; seq 20000 | xargs touch); rm -r $mount/filler`,
  /**
   * This one and the next can simulate a power loss, which discards everything that was not synced.
   */
  ext4: `xfs_io -V >/dev/null; truncate -s 64M $work/image; mkfs.ext4 -q $work/image
    device=$(losetup --find --show $work/image); mount -o commit=300 $device $mount`,
  xfs: `truncate -s 320M $work/image; mkfs.xfs -q $work/image
    device=$(losetup --find --show $work/image); mount $device $mount`,
  /** Its inodes are too small for sub-second timestamps. */
  "ext4 with small inodes": `truncate -s 4M $work/image; mkfs.ext4 -q -I 128 $work/image 2>/dev/null
    mount -o loop $work/image $mount; rmdir $mount/lost+found`,
} as const;

/**
 * Holds the mount until its input closes, which happens however our process ends. A busy mount is
 * detached once it is no longer in use (--lazy).
 */
const keeper = (recipe: string): string => `
  work=$1 mount=$1/mount device=
  trap 'umount --lazy $mount 2>/dev/null; [ -z "$device" ] || losetup --detach $device' EXIT
  trap '' INT TERM HUP
  set -e
  ${recipe}
  echo mounted
  cat >/dev/null`;

/**
 * Mounts a filesystem for the test.
 *
 * @param skip Called with the reason if it cannot be mounted. With CI=true that is an error.
 * @returns The mount point.
 */
export async function mountFilesystem(
  kind: keyof typeof recipes,
  skip: (reason: string) => never,
): Promise<string> {
  const work = makeDirectory();
  const mount = join(work, "mount");
  mkdirSync(mount);
  const shell = spawn("sh", ["-c", keeper(recipes[kind]), "sh", work], {
    stdio: ["pipe", "pipe", "pipe"],
    detached: true, // Ctrl-C must not reach it before it has cleaned up
  });
  const ended = new Promise<void>((resolve) => void shell.once("close", () => resolve()));
  onTestFinished(async () => {
    shell.stdin.end();
    await ended;
  });
  let complaint = "";
  shell.stderr.on("data", (text: Buffer) => (complaint += text.toString()));
  for await (const line of createInterface({ input: shell.stdout })) {
    if (line === "mounted") return mount;
  }
  await ended;
  const reason = `no ${kind} can be mounted: ${complaint.trim()}`;
  if (process.env["CI"] !== undefined) throw new Error(reason);
  return skip(reason);
}

/** Fills a small filesystem. */
export function fillUp(root: string): void {
  const block = new Uint8Array(4096);
  try {
    for (let number = 0; ; number++) writeFileSync(join(root, `fill${number}`), block);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOSPC") throw error;
  }
}

const run = promisify(execFile);

/** Shuts down an ext4 or XFS filesystem, discarding everything that was not synced. */
export async function cutPower(mount: string): Promise<void> {
  await run("xfs_io", ["-x", "-c", "shutdown", mount]);
}

/**
 * Remounts it as after a reboot, which replays its journal. No file on it may be open.
 *
 * A mount namespace that another test has started meanwhile keeps the stopped filesystem alive, and
 * mounting the same device would return it. So this mounts a copy of the disk.
 */
export async function restorePower(mount: string): Promise<void> {
  const { stdout } = await run("findmnt", ["--noheadings", "--output", "FSTYPE", mount]);
  await run("umount", [mount]);
  const image = join(mount, "../image");
  await run("cp", ["--sparse=always", image, `${image}.new`]);
  renameSync(`${image}.new`, image);
  await run("mount", ["-o", stdout.trim() === "xfs" ? "loop,nouuid" : "loop", image, mount]);
}
