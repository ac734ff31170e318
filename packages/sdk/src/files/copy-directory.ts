/** Copies an open store's files, to get what a crash would leave on disk. */

import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join, resolve, sep } from "node:path";
import { platform } from "node:process";
import { BackendError } from "../contract/index.ts";
import { checkPath } from "./check-arguments.ts";
import { errnoOf } from "./errno.ts";
import { fileError } from "./file-error.ts";

/** Long enough for a background compaction to finish. */
const settleMs = 20_000;

/**
 * Copies a directory as it is at one instant, for a plugin's `testing.copy` or a subject's `crash`.
 * The copy blocks the event loop, so the store starts no new write. Other threads go on, so the
 * copy is repeated until no name, size or modification time has changed during it.
 *
 * It keeps symbolic links and the modification times of files, and leaves out sockets and FIFOs. It
 * syncs nothing, so do not use it for backups.
 *
 * @param to A directory outside `from` that is empty or does not exist.
 * @throws BackendError `conflict` for any other `to`, `timeout` if the directory keeps changing for
 * 20 seconds, and a code such as `no_space` or `permission_denied` for an error of the filesystem.
 * @example
 * copy: async (from, to) => copyDirectory(directoryOf(from), directoryOf(to)),
 */
export function copyDirectory(from: string, to: string): void {
  checkPath(from);
  checkPath(to);
  try {
    const isInside = (resolve(to) + sep).startsWith(resolve(from) + sep);
    if (isInside || (existsSync(to) && readdirSync(to).length > 0)) {
      const advice = `choose an empty directory outside ${from}`;
      throw new BackendError("conflict", `cannot copy to ${to}: ${advice}`);
    }
    repeatUntilUnchanged(from, to, () => copyTree(from, to));
  } catch (error) {
    throw fileError(error, `copy ${from} to ${to}`);
  }
}

/**
 * Repeats a copy until `from` has not changed during it. Skipping a file that has vanished would
 * not do: after a rename, the copy could lack both of its names.
 *
 * @param skipped The absolute paths that the copy leaves out, which may change. It can add to them.
 */
export function repeatUntilUnchanged(
  from: string,
  to: string,
  copy: () => void,
  skipped?: ReadonlySet<string>,
): void {
  const existing = versionsBelow(to);
  const fingerprint = (): string => JSON.stringify([...versionsBelow(resolve(from), skipped)]);
  const deadline = performance.now() + settleMs;
  let failedAt: string | undefined;
  do {
    const before = fingerprint();
    try {
      copy();
      if (fingerprint() === before) return;
    } catch (error) {
      // One failure proves nothing: a file can come and go within a tick of the filesystem's clock.
      if (failedAt === before && fingerprint() === before) throw error;
      failedAt = before;
    }
    for (const path of versionsBelow(to).keys()) {
      if (!existing.has(path)) rmSync(path, { recursive: true, force: true });
    }
  } while (performance.now() < deadline);
  throw new BackendError("timeout", `${from} keeps changing: pause its writer during the copy`);
}

/** Copies a directory that nothing else writes to. */
export function copyTree(from: string, to: string): void {
  const entries = readdirSync(from, { withFileTypes: true });
  mkdirSync(to, { recursive: true, mode: statSync(from).mode });
  for (const entry of entries) {
    const source = join(from, entry.name);
    const target = join(to, entry.name);
    if (entry.isDirectory()) {
      copyTree(source, target);
    } else if (entry.isSymbolicLink()) {
      symlinkSync(readlinkSync(source), target);
    } else if (entry.isFile()) {
      const { mode, mtimeNs } = statSync(source, { bigint: true });
      // copyFileSync truncates its target, which makes ext4 flush every copy.
      writeFileSync(target, readFileSync(source), { mode: Number(mode) });
      setModified(target, mtimeNs);
    }
  }
}

/** Keeps the time to the microsecond, because a store may derive revisions from it. */
function setModified(path: string, mtimeNs: bigint): void {
  // Windows rounds the time, and other systems truncate it.
  const seconds = (Number(mtimeNs / 1_000n) + (platform === "win32" ? 0 : 0.5)) / 1e6;
  utimesSync(path, seconds, seconds);
}

/** For the root and each path below it, a text that changes when the file does. */
function versionsBelow(root: string, skipped?: ReadonlySet<string>): Map<string, string> {
  const versions = new Map<string, string>();
  const visit = (path: string): void => {
    if (skipped?.has(path) === true) return;
    try {
      const stats = (path === root ? statSync : lstatSync)(path, { bigint: true });
      versions.set(path, `${stats.ino} ${stats.size} ${stats.mtimeNs}`);
      if (stats.isDirectory()) for (const name of readdirSync(path)) visit(join(path, name));
    } catch (error) {
      if (errnoOf(error) !== "ENOENT") throw error;
      if (path !== root) versions.set(path, `vanished at ${performance.now()}`);
    }
  };
  visit(root);
  return versions;
}
