/** The objects of one store. Replace the directory with your service, one method at a time. */

import { randomUUID } from "node:crypto";
import { link, mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ObjectStore } from "@engenho/sdk/object-store";

/**
 * Every call must see all calls that finished before it, so do not read from replicas or caches.
 * The SDK times calls out and repeats them. Throw a `BackendError` such as `permission_denied` if
 * repeating cannot help, and add `close` if your client has connections.
 *
 * The SDK aborts `signal` when a call has taken too long. Pass it to your client. If the client
 * takes none, close that connection on an abort, and open a new one for the next call. Otherwise
 * every later call waits behind the one that hangs.
 */
export function openObjects(directory: string): ObjectStore {
  return {
    /** If your service has pages, return the first keys in order, with `more: true`. */
    async list(after, signal) {
      signal.throwIfAborted();
      const names = (await unless("ENOENT", readdir(directory))) ?? [];
      return { keys: names.filter((name) => name > after && !name.startsWith(".")) };
    },

    get: (key, signal) => unless("ENOENT", readFile(join(directory, key), { signal })),

    /** Must be atomic, like a PUT with `If-None-Match: *`. Return false only if the key exists. */
    async create(key, bytes, signal) {
      const temporary = join(directory, `.${randomUUID()}`);
      await mkdir(directory, { recursive: true });
      try {
        await writeFile(temporary, bytes, { signal });
        const linking = link(temporary, join(directory, key)).then(() => true);
        return (await unless("EEXIST", linking)) ?? false;
      } finally {
        await rm(temporary, { force: true });
      }
    },

    async remove(keys, signal) {
      for (const key of keys) {
        signal.throwIfAborted();
        await rm(join(directory, key), { force: true });
      }
    },
  };
}

/** Returns undefined if the call fails with this code. */
async function unless<T>(code: string, call: Promise<T>): Promise<T | undefined> {
  try {
    return await call;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === code) return undefined;
    throw error;
  }
}
