/** The SDK's private hooks into an object store. A registered symbol works across its copies. */

import type { StoreBackend } from "@engenho/sdk";
import type { ObjectStore } from "@engenho/sdk/object-store";

/** These keys sort before the log, so that polls skip them. `objectStoreTesting` removes them. */
export const testKeyPrefix = "0-test.";

/** `reset` forgets what `watch` has yielded so far. */
type IsSilent = (options?: { readonly reset: boolean }) => boolean;

/** The four methods under a backend of `createObjectStoreBackend`. */
export function objectsOf(backend: StoreBackend): ObjectStore | undefined {
  return Reflect.get(backend, Symbol.for("engenho.backend.objectStore")) as ObjectStore | undefined;
}

/** Every backend of `createObjectStorePlugin` has this. It returns false without a `watch`. */
export function watchSilenceOf(backend: StoreBackend): IsSilent | undefined {
  const key = Symbol.for("engenho.backend.isWatchSilent");
  return Reflect.get(backend, key) as IsSilent | undefined;
}
