/** A subject whose stores outlive their backends, without a disk. */

import {
  BackendError,
  type BackendOptions,
  createBackend,
  type Driver,
  type LoadedEntry,
  referenceKey,
  type StoreBackend,
} from "@engenho/sdk";
import { defineSubject, type Subject } from "../../src/index.ts";

/** Capabilities to declare. */
export type Declared = NonNullable<BackendOptions["capabilities"]>;

/** Waits one event loop turn, the minimum latency of a real system. */
const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** A store in this process's memory that outlives the backends opened on it. */
export function durableMemory(declared: Declared = {}): Subject {
  const places = new Map<string, Map<string, LoadedEntry>>();
  const locked = new Set<string>();
  const openAt = async (directory: string): Promise<StoreBackend> => {
    if (locked.has(directory)) throw new BackendError("locked", "it is open", { verb: "open" });
    locked.add(directory);
    const stored = places.get(directory) ?? new Map<string, LoadedEntry>();
    places.set(directory, stored);
    const driver: Driver = {
      load: async () => ({ entries: [...stored.values()] }),
      put: async (entry) => {
        await turn();
        stored.set(referenceKey(entry.ref), entry);
      },
      remove: async (ref) => void stored.delete(referenceKey(ref)),
      close: async () => void locked.delete(directory),
      maxConcurrentWrites: 1,
    };
    return createBackend(driver, {
      name: "durable",
      capabilities: { durability: "process", ...declared },
    });
  };
  return defineSubject({
    name: "durable",
    open: ({ directory }) => openAt(directory),
    reopen: ({ directory }) => openAt(directory),
    crash: ({ directory }, survivor) => {
      places.set(survivor.directory, new Map(places.get(directory)));
      return openAt(survivor.directory);
    },
    damage: {
      truncate: async ({ directory }, ref) => {
        const stored = places.get(directory);
        const entry = stored?.get(referenceKey(ref));
        if (entry !== undefined)
          stored?.set(referenceKey(ref), { ...entry, envelope: entry.envelope.slice(0, 20) });
      },
    },
  });
}
