/** Opens the stores of one face in a cluster file, and starts the face. */

import { Face, mix, type Route } from "@engenho/faces";
import { BackendError, type StoreBackend, type StoreLocation } from "@engenho/sdk";
import {
  defaultNamespace,
  openLocation,
  type OpenMode,
  type OpenOptions,
} from "../stores/open-options.ts";
import { withOtherKinds } from "../stores/other-kinds.ts";
import { at } from "../files/read-input.ts";
import type { FacePlan, Placed } from "./read-cluster-file.ts";

/**
 * @throws BackendError with the line of the store at fault. Stores that were already opened are
 *   closed.
 */
export async function openFace(
  { declaration, store }: FacePlan,
  mode: OpenMode,
  onProgress: OpenOptions["onProgress"],
): Promise<Face> {
  // Routes to the same address share a handle. With two handles, each resource would be listed
  // twice.
  const parts = new Map<StoreLocation, StoreBackend>();
  const open = async ({ place, value }: Placed<StoreLocation>): Promise<StoreBackend> => {
    const part = parts.get(value) ?? (await at(place, () => openLocation(value, mode, onProgress)));
    parts.set(value, part);
    return part;
  };
  // A command that only reads must not move anything. The new place might be this process's memory.
  const misplaced = mode === "create" ? store.value.misplaced : "refuse";
  try {
    const routes: Route[] = [];
    for (const { kinds, namespaces, store: part } of store.value.routes) {
      routes.push({
        ...(kinds && { kinds: kinds.map(({ value }) => value) }),
        ...(namespaces && { namespaces }),
        backend: await open(part),
      });
    }
    const otherwise = await open(store.value.otherwise);
    const options = { name: declaration.name, routes, otherwise, misplaced, defaultNamespace };
    return await at(store.place, async () => {
      if (routes.length > 0) return new Face(declaration, await mix(options)).start();
      // Other protocols have no use for more kinds, and must still refuse a store that lacks
      // theirs.
      const others =
        declaration.kind.protocol === "kubernetes" ? store.value.otherKinds : undefined;
      return new Face(
        declaration,
        await withOtherKinds(otherwise, others, mode, onProgress),
      ).start();
    });
  } catch (error) {
    await Promise.allSettled([...parts.values()].map((part) => part.close()));
    if (misplaced === store.value.misplaced || !BackendError.is(error, "conflict")) throw error;
    const reason = `${error.reason} (this command moves nothing: run engenho serve first)`;
    throw new BackendError("conflict", reason, { cause: error });
  }
}
