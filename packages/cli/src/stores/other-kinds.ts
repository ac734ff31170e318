/**
 * Opens an address as a whole store. A store that holds only some kinds may name a second one for
 * the others.
 */

import { mix } from "@engenho/faces";
import { BackendError, type StoreBackend, type StoreLocation } from "@engenho/sdk";
import type { PluginRegistry } from "@engenho/sdk/internal";
import { defaultNamespace, openLocation, type OpenMode, type OpenOptions } from "./open-options.ts";

export async function otherKindsOf(
  { otherKinds }: StoreLocation,
  plugins: PluginRegistry,
): Promise<StoreLocation | undefined> {
  if (otherKinds === undefined) return undefined;
  if (typeof otherKinds !== "string") {
    const reason = "a plugin's parse must return otherKinds as an address in a string, or omit it";
    throw new BackendError("unsupported", reason);
  }
  return (await plugins.resolve(otherKinds)).location;
}

/**
 * Returns a mix of both stores, so that no command, and above all no snapshot, misses the second
 * one. If that does not exist and the mode does not create it, the first is returned alone. After a
 * failure, both are closed.
 */
export async function withOtherKinds(
  store: StoreBackend,
  others: StoreLocation | undefined,
  mode: OpenMode,
  onProgress: OpenOptions["onProgress"],
): Promise<StoreBackend> {
  const { kinds } = store.capabilities;
  if (others === undefined || kinds === "any" || kinds.some(({ kind }) => kind === "*"))
    return store;
  let otherwise: StoreBackend;
  try {
    otherwise = await openLocation(others, mode, onProgress);
  } catch (error) {
    if (mode !== "create" && BackendError.is(error, "not_found")) return store;
    await Promise.allSettled([store.close()]);
    throw error;
  }
  const routes = [{ kinds: kinds.map(({ kind }) => kind), backend: store }];
  return mix({ name: store.name, routes, otherwise, defaultNamespace });
}
