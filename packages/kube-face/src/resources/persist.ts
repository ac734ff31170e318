/** Writes and deletes manifests in the backend, conditional on the revision that was read. */

import { setTimeout as sleep } from "node:timers/promises";
import { BackendError, type DeleteOptions, type WriteOptions } from "@engenho/sdk";
import { capabilitiesFor, type Hints, withHints } from "@engenho/sdk/internal";
import { type CachedObject, cacheKey, notStored, type ObjectKey } from "../cache/cached-object.ts";
import type { UnreadableEntry } from "../cache/unreadable-entries.ts";
import { ApiError, refusedByStore } from "../http/api-error.ts";
import { type Kind, storeKind } from "../kinds/kind.ts";
import type { JsonObject } from "../values/json.ts";
import type { ObjectStore } from "./object-store.ts";

/**
 * A conflict that no change of the object explains, such as a pending delete, ends the request
 * after this many attempts.
 */
const maxUnexplained = 10;
/**
 * How long a write competes with those of other servers. It is kube-apiserver's request timeout.
 */
const competeMs = 60_000;
/**
 * Small manifests are indented for people who read the store. Indentation can multiply the size of
 * a large one.
 */
const maxIndentedBytes = 256 * 1024;

const encoder = new TextEncoder();

/**
 * Runs the attempt after this server's earlier writes of the object, and again whenever another
 * writer changed the object first. An attempt must not call this function for the same object.
 */
export function inTurn<Result>(
  store: ObjectStore,
  kind: Kind,
  key: ObjectKey,
  attempt: () => Promise<Result>,
): Promise<Result> {
  return store.queue.run(`${storeKind(kind)}/${cacheKey(key)}`, async () => {
    const cache = await store.cacheOf(kind);
    const deadline = performance.now() + competeMs;
    for (let unexplained = 0; performance.now() < deadline;) {
      const revision = cache.get(key)?.revision;
      try {
        return await attempt();
      } catch (error) {
        if (!BackendError.is(error, "conflict")) throw error;
        // This process can also write to the store directly, so even a private store's cache may
        // lag.
        await (store.needsCatchUp ? store.catchUp(kind, key) : cache.catchUp());
        if (cache.get(key)?.revision !== revision) continue;
        if (++unexplained === maxUnexplained) throw error;
        await sleep(5 * unexplained);
      }
    }
    const message = "other writers kept changing the object, and nothing was written: try again";
    throw new ApiError(504, "Timeout", message);
  });
}

/**
 * Checks that the object is still the stored one, for a write that would change nothing. A shared
 * store that does not catch up for reads still does so for this conditional write of the same
 * bytes.
 *
 * @throws BackendError `conflict`
 */
export async function confirmUnchanged(
  store: ObjectStore,
  kind: Kind,
  { ref, revision, management }: CachedObject,
): Promise<void> {
  const { backend } = store;
  const { sharing, reads } = backend.capabilities;
  const mayBeStale = sharing === "shared" && reads !== "linearizable";
  if (!mayBeStale || management !== undefined || revision === notStored) return;
  if (!store.preconditionsOf(kind).includes("replace")) return;
  const format = store.cheapestFormatOf(kind);
  // A translation would lose a manifest's comments, so it is written only if the part may be stale.
  if (format !== "native" && capabilitiesFor(backend, ref).reads === "linearizable") return;
  const { body } = await backend.get(ref, format);
  await backend.apply(format, body, { ifRevision: revision });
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
  next: Pick<CachedObject, "name" | "stored">,
  hints: Hints = {},
): Promise<readonly string[]> {
  const body = encode(next.stored, store.maxBodyBytesOf(kind));
  try {
    return (await store.backend.validate?.("json", body, withHints({}, hints)))?.warnings ?? [];
  } catch (error) {
    throw refusedByStore(kind, next.name, error);
  }
}

/**
 * Stores `next` and returns it as the cache has it afterwards, with the backend's warnings.
 *
 * @param ifRevision Ignored if the backend cannot check it.
 * @param others Their `signal` keeps the write from being sent once it is aborted.
 * @throws ApiError @throws BackendError
 */
export async function putObject(
  store: ObjectStore,
  kind: Kind,
  next: CachedObject,
  ifRevision: WriteOptions["ifRevision"],
  others: WriteOptions = {},
): Promise<{ readonly written: CachedObject; readonly warnings: readonly string[] }> {
  const cache = await store.cacheOf(kind);
  const canCheck = store
    .preconditionsOf(kind)
    .includes(ifRevision === "absent" ? "create" : "replace");
  const options = canCheck && ifRevision !== undefined ? { ifRevision } : {};
  const body = encode(next.stored, store.maxBodyBytesOf(kind));
  const { revision, warnings = [] } = await store.backend
    .apply("json", body, { ...options, ...others })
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

/**
 * Deletes exactly the revision that was seen. The caller must check `hasFinalizers`.
 *
 * @throws BackendError `conflict`
 */
export async function removeUnreadable(
  store: ObjectStore,
  kind: Kind,
  { ref, revision }: UnreadableEntry,
): Promise<void> {
  const canCheck = store.preconditionsOf(kind).includes("delete");
  try {
    await store.backend.delete(ref, canCheck ? { ifRevision: revision } : {});
  } catch (error) {
    if (!BackendError.is(error, "not_found")) throw error;
  }
  await (await store.cacheOf(kind)).catchUp();
}
