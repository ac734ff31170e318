/** Bugs in a resource's storage key. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { referenceKey, type ResourceRef } from "@engenho/sdk";
import type { DriverBug } from "./durable-memory.ts";

/** Stores each entry under the key that this function builds. */
export function keyedBy(key: (ref: ResourceRef) => string): DriverBug {
  return (disk, reached) => {
    const owners = new Map<string, string>();
    return {
      put: async (entry) => {
        await nextTurn();
        const owner = owners.get(key(entry.ref)) ?? referenceKey(entry.ref);
        if (owner !== referenceKey(entry.ref)) reached();
        owners.set(key(entry.ref), referenceKey(entry.ref));
        disk.set(key(entry.ref), entry);
      },
      remove: async (ref) => {
        await nextTurn();
        disk.delete(key(ref));
      },
      replaceAll: async (entries) => {
        await nextTurn();
        disk.clear();
        for (const entry of entries) disk.set(key(entry.ref), entry);
      },
    };
  };
}
