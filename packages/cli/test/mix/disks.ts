/** A plugin for `disk:NAME`: stores that a test can unmount, and cut off at any write. */

import {
  BackendError,
  type BackendPlugin,
  createBackend,
  referenceKey,
  type StoredEntry,
} from "@engenho/sdk";

export type Disk = Map<string, StoredEntry>;

// The command and the test each load this module, so the state cannot be in it.
const globals = globalThis as { testDisks?: { mounted: Map<string, Disk>; writesLeft: number } };
export const disks = (globals.testDisks ??= { mounted: new Map(), writesLeft: Infinity });

export const backend = `disk=${import.meta.filename}`;

/** Once the writes are used up, all later ones fail too, as if the process had been killed. */
function spendWrite(): void {
  if (disks.writesLeft-- <= 0) throw new BackendError("unavailable", "the process was killed");
}

export const plugin: BackendPlugin = {
  version: 1,
  parse: (address) => ({
    key: address,
    async open({ create, defaultNamespace }) {
      if (create && !disks.mounted.has(address)) {
        spendWrite();
        disks.mounted.set(address, new Map());
      }
      const disk: Disk | undefined = disks.mounted.get(address);
      if (disk === undefined) throw new BackendError("not_found", "there is no such store");
      return createBackend(
        {
          load: async () => ({ entries: [...disk.values()] }),
          async put(entry) {
            spendWrite();
            disk.set(referenceKey(entry.ref), entry);
          },
          async remove(ref) {
            spendWrite();
            disk.delete(referenceKey(ref));
          },
          close: async () => {},
        },
        {
          name: "disk",
          defaultNamespace,
          capabilities: { durability: "process", sharing: "exclusive" },
        },
      );
    },
  }),
};
