/** The in-memory backend, which is also the reference implementation. */

import type { StoreBackend } from "../contract/index.ts";
import { removeDriverAudit } from "../backend/audit-driver.ts";
import { createOwnBackend } from "../backend/create-backend.ts";
import type { BackendOptions, Driver } from "../backend/index.ts";

/** Stores nothing. The cache in `createBackend` holds the only copy of the data. */
const memoryDriver: Driver = {
  load: async () => ({ entries: [] }),
  put: async () => {},
  remove: async () => {},
  replaceAll: async () => {},
  close: async () => {},
};

/**
 * Opens a new, empty in-memory store. Its contents are lost when it is closed.
 *
 * @example
 * await using backend = await createInMemoryBackend();
 * await backend.apply(
 *   "yaml",
 *   new TextEncoder().encode("apiVersion: v1\nkind: Pod\nmetadata: {name: a}\n"),
 * );
 */
export async function createInMemoryBackend(
  options: Partial<BackendOptions> = {},
): Promise<StoreBackend> {
  const backend = await createOwnBackend(memoryDriver, { name: "in-memory", ...options });
  removeDriverAudit(backend);
  return backend;
}
