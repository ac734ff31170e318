/**
 * Has only the four required verbs and no preconditions. A reopened store has every second
 * resource.
 *
 * Why this is correct: the other verbs are optional (CORE-015), and a store without durability may
 * keep any part of its data (CORE-016). A second open of a `private` store may reject with `locked`
 * (CORE-021).
 */

import { defineSubject, type StoreContext } from "@engenho/conformance";
import { createBackend, referenceKey, type StoreBackend, type StoredEntry } from "@engenho/sdk";
import { refuseSecond } from "./systems.ts";

const name = "bad-memory";

/** The data that closed stores left behind, by directory. */
const remembered = new Map<string, readonly StoredEntry[]>();
const open = new Set<string>();

async function openStore({ directory }: StoreContext): Promise<StoreBackend> {
  if (open.has(directory)) await refuseSecond(name);
  open.add(directory);
  const kept = new Map<string, StoredEntry>();
  for (const entry of remembered.get(directory) ?? []) kept.set(referenceKey(entry.ref), entry);
  return await createBackend(
    {
      load: async () => ({
        entries: [...kept.values()].map(({ ref, envelope }) => ({ ref, envelope })),
      }),
      put: async (entry) => void kept.set(referenceKey(entry.ref), entry),
      remove: async (ref) => void kept.delete(referenceKey(ref)),
      close: async () => {
        const half = [...kept.values()].filter((_, index) => index % 2 === 0);
        remembered.set(directory, half);
        open.delete(directory);
      },
    },
    {
      name,
      capabilities: {
        verbs: ["apply", "get", "list", "delete"],
        snapshot: "none",
        restore: "none",
        resume: false,
        preconditions: [],
      },
    },
  );
}

export default defineSubject({
  name: "four verbs and a bad memory",
  open: openStore,
  reopen: openStore,
});
