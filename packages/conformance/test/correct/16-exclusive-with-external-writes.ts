/**
 * A second handle cannot be opened, but other programs write to the store.
 *
 * Why this is correct: `sharing` and `externalWrites` are separate capabilities, and only
 * `sharing: "shared"` requires external writes.
 */

import { defineSubject, type StoreContext } from "@engenho/conformance";
import { createBackend, decodeEnvelope, type Revision, type StoreBackend } from "@engenho/sdk";
import { refuseSecond, SharedSystem } from "./systems.ts";

const name = "single-door";

/** The systems of the stores that are open, by directory. */
const systems = new Map<string, SharedSystem>();

async function openStore({ directory }: StoreContext): Promise<StoreBackend> {
  if (systems.has(directory)) await refuseSecond(name);
  const system = new SharedSystem();
  systems.set(directory, system);
  const driver = system.driver(() => void systems.delete(directory));
  return await createBackend(driver, { name, capabilities: { sharing: "exclusive" } });
}

export default defineSubject({
  name: "exclusive and written by others",
  open: openStore,
  reopen: openStore,
  outside: async ({ directory }) => ({
    put: async (envelope) => {
      const { ref } = decodeEnvelope(envelope);
      const revision = crypto.randomUUID() as string as Revision;
      systems.get(directory)?.put({ ref, envelope: new Uint8Array(envelope), revision });
    },
    remove: async (ref) => void systems.get(directory)?.remove(ref),
  }),
});
