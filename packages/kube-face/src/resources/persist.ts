/** Writes and deletes manifests in the backend, conditional on the revision that was read. */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError, type DeleteOptions, type WriteOptions } from "@engenho/sdk";
import { type CachedObject, notStored } from "../cache/cached-object.ts";
import { refusedByStore } from "../http/api-error.ts";
import type { Kind } from "../kinds/kind.ts";
import type { JsonObject } from "../values/json.ts";
import type { ObjectStore } from "./object-store.ts";

const maxAttempts = 10;
/** Small manifests are indented for people who read the store. Indentation can multiply the size of a large one. */
const maxIndentedBytes = 256 * 1024;

const encoder = new TextEncoder();

/** Runs the attempt again if another writer changed the object first. */
export async function retryOnConflict<Result>(attempt: () => Promise<Result>): Promise<Result> {
  for (let count = 1; ; count++) {
    try {
      return await attempt();
    } catch (error) {
      if (!BackendError.is(error, "conflict") || count === maxAttempts) throw error;
      // Give the cache time to see the other write.
      await sleep(5 * count);
    }
  }
}

function encode(manifest: JsonObject, maxBodyBytes: number): Uint8Array {
  const limit = Math.min(maxIndentedBytes, maxBodyBytes);
  const compact = JSON.stringify(manifest);
  if (compact.length < limit) {
    const indented = encoder.encode(`${JSON.stringify(manifest, null, 2)}\n`);
    if (indented.length <= limit) return indented;
  }
  return encoder.encode(compact);
}

/**
 * Asks the backend whether it would accept `next`, and returns its warnings.
 *
 * @throws ApiError @throws BackendError
 */
export async function validateObject(
  store: ObjectStore,
  kind: Kind,
  next: CachedObject,
): Promise<readonly string[]> {
  const body = encode(next.stored, store.maxBodyBytesOf(kind));
  try {
    return (await store.backend.validate?.("json", body))?.warnings ?? [];
  } catch (error) {
    throw refusedByStore(kind, next.name, error);
  }
}

/**
 * Stores `next` and returns it as the cache has it afterwards, with the backend's warnings.
 *
 * @param ifRevision Ignored if the backend cannot check it.
 * @throws ApiError @throws BackendError
 */
export async function putObject(
  store: ObjectStore,
  kind: Kind,
  next: CachedObject,
  ifRevision: WriteOptions["ifRevision"],
): Promise<{ readonly written: CachedObject; readonly warnings: readonly string[] }> {
  const cache = await store.cacheOf(kind);
  const canCheck = store
    .preconditionsOf(kind)
    .includes(ifRevision === "absent" ? "create" : "replace");
  const options = canCheck && ifRevision !== undefined ? { ifRevision } : {};
  const body = encode(next.stored, store.maxBodyBytesOf(kind));
  const { revision, warnings = [] } = await store.backend
    .apply("json", body, options)
    .catch((error: unknown) => {
      throw refusedByStore(kind, next.name, error);
    });
  const cached = await cache.waitFor("applied", next, revision);
  return { written: cached ?? { ...next, resourceVersion: cache.latest }, warnings };
}

/**
 * Deletes exactly the revision that was read, and returns the resourceVersion of the deletion.
 *
 * @throws BackendError `conflict`, `not_found`
 */
export async function removeObject(
  store: ObjectStore,
  kind: Kind,
  object: CachedObject,
  options: DeleteOptions = {},
): Promise<bigint | undefined> {
  if (object.revision === notStored) return object.resourceVersion;
  const cache = await store.cacheOf(kind);
  const canCheck = store.preconditionsOf(kind).includes("delete");
  await store.backend.delete(
    object.ref,
    canCheck ? { ...options, ifRevision: object.revision } : options,
  );
  const deleted = await cache.waitFor("deleted", object, object.revision);
  return deleted?.resourceVersion ?? cache.latest;
}
