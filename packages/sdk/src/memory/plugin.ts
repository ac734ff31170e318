/** The address `memory:`. */

import { type BackendPlugin, invalidAddress } from "../plugin/index.ts";
import { createInMemoryBackend } from "./create-in-memory-backend.ts";

/** Opens an empty in-memory store for the address `memory:`. */
export const plugin: BackendPlugin = {
  version: 1,
  help: [["memory:", "an empty store in this process's memory"]],
  parse(address) {
    if (address.indexOf(":") !== address.length - 1) {
      throw invalidAddress("memory: accepts nothing after the colon");
    }
    return {
      key: "memory:",
      private: true,
      open: ({ defaultNamespace }) => createInMemoryBackend({ defaultNamespace }),
    };
  },
  // Every open creates a separate store, and close frees it.
  testing: { scratch: (address) => address, destroy: async () => {} },
};
