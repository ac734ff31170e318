/**
 * Mutants without durability whose drivers lose writes, which the SDK's cache hides from ordinary
 * reads.
 */

import { createBackend, type Driver, referenceKey, type StoredEntry } from "@engenho/sdk";
import type { Mutant, Reached } from "../mutant.ts";
import { bodyLimit } from "../subjects/body-limit.ts";

export const driverMutants: readonly Mutant[] = [
  {
    id: "driver-stores-nothing",
    title: "has a driver that acknowledges writes without storing them",
    breaks: ["CORE-107"],
    says: /the driver does not return it/,
    make: volatile((reached) => ({ put: async () => reached() })),
  },
  {
    id: "driver-removes-nothing",
    title: "has a driver that acknowledges deletes without removing anything",
    breaks: ["CORE-107"],
    says: /the driver still returns it/,
    make: volatile((reached) => ({ remove: async () => reached() })),
  },
];

/** A backend on a Map that lasts only as long as its handle, with a bug in its driver. */
function volatile(bug: (reached: Reached) => Partial<Driver>): Mutant["make"] {
  return (reached) => ({
    name: "volatile",
    open: () => {
      const entries = new Map<string, StoredEntry>();
      const driver: Driver = {
        load: async () => ({ entries: [...entries.values()] }),
        put: async (entry) => void entries.set(referenceKey(entry.ref), entry),
        remove: async (ref) => void entries.delete(referenceKey(ref)),
        close: async () => {},
        ...bug(reached),
      };
      return createBackend(driver, { name: "volatile", capabilities: bodyLimit });
    },
  });
}
