/** The smallest backend that a user can write, as both a subject and a plugin. */

/** The source of `my-backend.ts`. */
export const mapBackend: string = `import { defineSubject } from "@engenho/conformance";
import {
  type BackendPlugin,
  createBackend,
  type Driver,
  type LoadedEntry,
  referenceKey,
} from "@engenho/sdk";

function mapDriver(): Driver {
  const entries = new Map<string, LoadedEntry>();
  return {
    load: async () => ({ entries: entries.values() }),
    put: async (entry) => void entries.set(referenceKey(entry.ref), entry),
    remove: async (ref) => void entries.delete(referenceKey(ref)),
    close: async () => {},
  };
}

// For the conformance suite.
export default defineSubject({
  name: "my-backend",
  open: () => createBackend(mapDriver(), { name: "my-backend" }),
});

// For the engenho command.
export const plugin: BackendPlugin = {
  version: 1,
  parse: () => ({
    key: "my-backend",
    open: ({ defaultNamespace }) =>
      createBackend(mapDriver(), { name: "my-backend", defaultNamespace }),
  }),
};
`;
