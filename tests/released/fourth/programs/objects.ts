/** An ObjectStore in a Map. Its size limit splits large records into parts. */

import type { ObjectStore } from "@engenho/sdk/object-store";

export function objectsIn(objects: Map<string, Uint8Array>): ObjectStore {
  return {
    maxObjectBytes: 65_536,
    list: async () => ({ keys: [...objects.keys()] }),
    get: async (key) => objects.get(key),
    async create(key, bytes) {
      if (objects.has(key)) return false;
      objects.set(key, bytes);
      return true;
    },
    async remove(keys) {
      for (const key of keys) objects.delete(key);
    },
  };
}
