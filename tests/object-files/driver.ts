/** An object store in a directory, for tests that need the object-store log without a server. */

import { randomUUID } from "node:crypto";
import { link, mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ObjectStore } from "@engenho/sdk/object-store";

export function openObjects(directory: string): ObjectStore {
  return {
    async list(after, signal) {
      signal.throwIfAborted();
      const names = (await unless("ENOENT", readdir(directory))) ?? [];
      return { keys: names.filter((name) => name > after && !name.startsWith(".")) };
    },

    get: (key, signal) => unless("ENOENT", readFile(join(directory, key), { signal })),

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
