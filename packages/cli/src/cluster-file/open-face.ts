/** Starts one face of a cluster file on its store. */

import { Face, mix, type Route } from "@engenho/faces";
import { BackendError, type StoreBackend, type StoreLocation } from "@engenho/sdk";
import { defaultNamespace, openLocation, type OpenOptions } from "../open-options.ts";
import { at } from "../read-input.ts";
import type { FacePlan, Placed } from "./read-cluster-file.ts";

/** @throws BackendError With the line of the store at fault; nothing stays open. */
export async function openFace(
  { declaration, store }: FacePlan,
  options: OpenOptions,
): Promise<Face> {
  // Routes to the same address share a handle: with two, each resource would be listed twice.
  const parts = new Map<StoreLocation, StoreBackend>();
  const open = async ({ place, value }: Placed<StoreLocation>): Promise<StoreBackend> => {
    const part = parts.get(value) ?? (await at(place, () => openLocation(value, options)));
    parts.set(value, part);
    return part;
  };
  try {
    const routes: Route[] = [];
    for (const { store: part, ...match } of store.value.routes)
      routes.push({ ...match, backend: await open(part) });
    const otherwise = await open(store.value.otherwise);
    // A command that only looks must not move anything: the new place may be this process's memory.
    const misplaced = options.create === false ? "refuse" : store.value.misplaced;
    const whole = { name: declaration.name, routes, otherwise, misplaced, defaultNamespace };
    return await at(store.place, async () =>
      new Face(declaration, routes.length === 0 ? otherwise : await mix(whole)).start(),
    );
  } catch (error) {
    await Promise.allSettled([...parts.values()].map((part) => part.close()));
    if (
      options.create === false &&
      store.value.misplaced === "move" &&
      BackendError.is(error, "conflict")
    )
      throw new BackendError(
        "conflict",
        `${error.reason} (this command moves nothing: run engenho serve first)`,
        { cause: error },
      );
    throw error;
  }
}
