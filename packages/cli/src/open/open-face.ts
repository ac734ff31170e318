/** Opens the stores of one face in a cluster file, and starts the face. */

import { Face } from "@engenho/faces";
import type { StoreBackend } from "@engenho/sdk";
import { at } from "../files/read-input.ts";
import { openMix } from "../mix/open-mix.ts";
import { Parts } from "../mix/parts.ts";
import { asSingleStore } from "../mix/single-store.ts";
import type { OpenMode } from "../stores/open-options.ts";
import type { OpenPurpose } from "../mix/purpose.ts";
import { withOtherKinds } from "../stores/other-kinds.ts";
import type { FacePlan } from "../cluster-file/read-cluster-file.ts";

/**
 * @throws BackendError with the line of the store at fault. Stores that were already opened are
 *   closed.
 */
export async function openFace(
  plan: FacePlan,
  mode: OpenMode,
  purpose: OpenPurpose,
): Promise<Face> {
  const { declaration, store } = plan;
  const parts = new Parts(plan, purpose.onProgress);
  let opened: StoreBackend | undefined;
  try {
    const backend = await openParts(parts, mode, purpose);
    opened = backend;
    // Other protocols have no use for more kinds, and must still refuse a store that lacks theirs.
    const others = declaration.kind.protocol === "kubernetes" ? store.value.otherKinds : undefined;
    return await at(store.place, async () => {
      opened = await withOtherKinds(backend, others, mode, purpose.onProgress);
      return new Face(declaration, opened).start();
    });
  } catch (error) {
    await Promise.allSettled([opened?.close(), parts.close()]);
    throw error;
  }
}

async function openParts(
  parts: Parts,
  mode: OpenMode,
  purpose: OpenPurpose,
): Promise<StoreBackend> {
  const { routes, retired, otherwise } = parts.plan;
  const isMix = routes.length + retired.length > 0;
  // No part is created until the others have shown that it is new.
  const writableMode = mode === "create" && !isMix ? "create" : "existing";
  await parts.open(mode === "read" || mode === "preview" ? "read" : writableMode);
  const part = parts.of(otherwise);
  if (!isMix) await part.read();
  // A single store with a record was a mix until the file lost its routes.
  if (isMix || part.record !== undefined) return openMix(parts, mode, purpose);
  if (part.absence !== undefined && mode !== "preview") throw part.absence;
  // Only a store at its own address becomes a copy of the part that it is filled from.
  const { restore: _, ...withoutRestore } = purpose;
  return asSingleStore(part, withoutRestore, true);
}
