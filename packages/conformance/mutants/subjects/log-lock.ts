/**
 * The lock of the store in a log file. It is a socket in Linux's abstract namespace, which ends
 * with its process and adds no file to the store.
 */

import { hash } from "node:crypto";
import { once } from "node:events";
import fs from "node:fs";
import { createServer, type Server } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { locked, lockInTwoSteps, lockUnlessStale } from "./pid-file.ts";

export type LockBug =
  | "locks-one-process"
  | "loses-lock-to-own-open"
  | "takes-over-old-lock"
  | "takes-over-old-file"
  | "locks-in-two-steps"
  | "removes-stale-lock"
  | "removes-lock-file"
  | "throws-raw-lock-error"
  | "recovers-before-lock";

/** By the path of their logs. */
const held = new Map<string, Server>();

const expiryMs = 600_000;

/**
 * Returns the function that releases the lock.
 * @param bug Any but a {@link LockBug} is ignored.
 */
export async function lockLog(path: string, bug: string): Promise<() => Promise<void>> {
  if (bug === "locks-in-two-steps") return lockInTwoSteps(`${path}.pid`);
  if (bug === "removes-stale-lock") return lockUnlessStale(`${path}.pid`);
  if (bug === "removes-lock-file") return await lockRemovedFile(`${path}.lock`);
  const holder = held.get(path);
  if (holder !== undefined) {
    // As with a POSIX lock, when the refused open closes its descriptor.
    if (bug === "loses-lock-to-own-open") await nextTurn().then(() => holder.close());
    throw locked();
  }
  const log = fs.statSync(path, { throwIfNoEntry: false });
  const server = createServer();
  held.set(path, server);
  const isOldAt = (now: number): boolean => log !== undefined && now - log.mtimeMs > expiryMs;
  const skipsLock =
    bug === "locks-one-process" ||
    (bug === "takes-over-old-lock" && isOldAt(Date.now())) ||
    // Native code does not ask `Date` for the time.
    (bug === "takes-over-old-file" && isOldAt(performance.timeOrigin + performance.now()));
  try {
    if (!skipsLock) await once(server.listen(`\0engenho-${hash("sha256", path)}`), "listening");
  } catch (error) {
    held.delete(path);
    if (bug === "recovers-before-lock") fs.writeFileSync(path, "");
    throw bug === "throws-raw-lock-error" ? error : locked();
  }
  return async () => {
    await new Promise((resolve) => server.close(resolve));
    held.delete(path);
  };
}

/** Like `flock`, it locks a file and not a path. The first line stands for the inode. */
async function lockRemovedFile(path: string): Promise<() => Promise<void>> {
  fs.appendFileSync(path, `${crypto.randomUUID()}\n`);
  const [identity] = fs.readFileSync(path, "utf8").split("\n");
  const unlock = await lockLog(`${path} ${identity}`, "none");
  return async () => {
    fs.rmSync(path, { force: true });
    await unlock();
  };
}
