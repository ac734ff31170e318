/** The SDK's private hooks into an object store. A registered symbol works across its copies. */

import type { StoreBackend } from "@engenho/sdk";
import type { ObjectStore, ServerObjects } from "@engenho/sdk/object-store";

/** The four methods under a backend of `createObjectStoreBackend`. */
export function objectsOf(backend: StoreBackend): ObjectStore | undefined {
  return Reflect.get(backend, Symbol.for("engenho.backend.objectStore")) as ObjectStore | undefined;
}

/** Every backend of `createObjectStorePlugin` has this. It never resolves without a `watch`. */
export function objectWatchOf(backend: StoreBackend): ServerObjects["watch"] {
  return Reflect.get(backend, Symbol.for("engenho.backend.objectWatch")) as ServerObjects["watch"];
}
