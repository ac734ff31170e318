/** Tells an empty store from one whose entries cannot be read. */

import type { StoreBackend } from "@engenho/sdk";

/** `resourceCount` alone leaves out damaged entries, which can still be repaired. */
export function isEmptyStore(store: StoreBackend): boolean {
  return store.resourceCount() === 0 && store.diagnostics().counts.damaged === 0;
}
