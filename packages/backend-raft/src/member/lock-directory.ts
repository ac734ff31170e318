/** One process per log directory: a kernel lock that is released however the process ends. */

import { close, constants, open } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { BackendError } from "@engenho/sdk";
import { tryLock } from "@engenho/sdk/internal";

const flags = constants.O_RDWR | constants.O_CREAT | constants.O_NOFOLLOW;

/**
 * Locks a directory exclusively and returns a function that unlocks it.
 *
 * @throws BackendError `locked` if any other handle holds the lock, or the system error.
 */
export async function lockDirectory(directory: string): Promise<() => Promise<void>> {
  // Use a raw descriptor: garbage collection would close a FileHandle and release its lock.
  // Children do not inherit it.
  const descriptor = await promisify(open)(join(directory, "_lock"), flags, 0o600);
  const unlock = (): Promise<void> => promisify(close)(descriptor);
  let isLocked = false;
  try {
    isLocked = tryLock(descriptor, import.meta.url);
  } finally {
    if (!isLocked) await unlock();
  }
  if (isLocked) return unlock;
  const reason = `the log directory ${directory} is open in another process or handle`;
  throw new BackendError("locked", reason);
}
