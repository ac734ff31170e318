/** Locks that are a file with their holder's process id. */

import fs from "node:fs";
import { BackendError } from "@engenho/sdk";

/** Returns the function that releases the lock. */
export function lockInTwoSteps(path: string): () => Promise<void> {
  if (isAlive(holderOf(path) ?? 0)) throw locked();
  fs.writeFileSync(path, String(process.pid));
  return async () => fs.rmSync(path, { force: true });
}

/** Takes the lock in one step, but removes a dead holder's file in two. */
export function lockUnlessStale(path: string): () => Promise<void> {
  const own = `${path}.${process.pid}`;
  fs.writeFileSync(own, String(process.pid));
  try {
    const holder = holderOf(path);
    if (holder !== undefined && !isAlive(holder)) fs.rmSync(path, { force: true });
    fs.linkSync(own, path);
  } catch {
    throw locked();
  } finally {
    fs.rmSync(own);
  }
  return async () => fs.rmSync(path, { force: true });
}

function holderOf(path: string): number | undefined {
  try {
    return Number(fs.readFileSync(path, "utf8"));
  } catch {
    return undefined;
  }
}

function isAlive(pid: number): boolean {
  try {
    return pid > 0 && process.kill(pid, 0);
  } catch {
    return false;
  }
}

export function locked(): BackendError {
  return new BackendError("locked", "the store is already open", { verb: "open" });
}
