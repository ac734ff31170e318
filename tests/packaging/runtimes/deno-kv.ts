/** A plugin on Deno KV. Each store is a directory with the database and a lock file. */

import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { resolve } from "node:path";
import {
  BackendError,
  type BackendPlugin,
  createBackend,
  type Driver,
  parseAddress,
  referenceKey,
  type StoredEntry,
} from "@engenho/sdk";
import { copyDirectory } from "@engenho/sdk/files";

/** A value may have 64 KiB, which includes the envelope's own fields. */
const maxBodyBytes = 16_384;

async function openDriver(directory: string): Promise<Driver> {
  const lock = await Deno.open(`${directory}/lock`, { create: true, write: true });
  if (!(await lock.tryLock(true))) {
    lock.close();
    throw new BackendError("locked", `${directory} is open in another process`);
  }
  const kv = await Deno.openKv(`${directory}/kv`).catch((error: unknown) => {
    lock.close();
    throw error;
  });
  return {
    async load() {
      const rows = await Array.fromAsync(kv.list<StoredEntry>({ prefix: [] }));
      return { entries: rows.map(({ value }) => value) };
    },
    async put({ ref, envelope, revision }) {
      // A view would be stored with its whole buffer.
      await kv.set([referenceKey(ref)], { ref, envelope: Uint8Array.from(envelope), revision });
    },
    remove: (ref) => kv.delete([referenceKey(ref)]),
    async close() {
      kv.close();
      lock.close();
    },
  };
}

function directoryOf(address: string, base = "."): string {
  return resolve(base, parseAddress(address, {}).target);
}

export const plugin: BackendPlugin = {
  version: 1,
  parse(address, { base }) {
    const directory = directoryOf(address, base);
    return {
      key: directory,
      async open({ create, defaultNamespace }) {
        if (create) await Deno.mkdir(directory, { recursive: true });
        else if (!existsSync(directory)) throw new BackendError("not_found", "no such directory");
        return await createBackend(await openDriver(directory), {
          name: "deno-kv",
          defaultNamespace,
          capabilities: { durability: "process", sharing: "exclusive", maxBodyBytes },
        });
      },
    };
  },
  testing: {
    scratch: (address, name) => `${address}.${name}`,
    destroy: (address) => rm(directoryOf(address), { recursive: true, force: true }),
    copy: async (from, to) => copyDirectory(directoryOf(from), directoryOf(to)),
    async truncate(address, ref) {
      using kv = await Deno.openKv(`${directoryOf(address)}/kv`);
      const { key, value } = await kv.get<StoredEntry>([referenceKey(ref)]);
      await kv.set(key, { ...value, envelope: value?.envelope.slice(0, 20) });
    },
  },
};
