/**
 * Keeps plain text out of a kind that kube-apiserver encrypts. Besides the leak, one plain object
 * makes every list of its kind fail on a server that has no `identity` provider.
 */

import type { CachedObject } from "../cache/cached-object.ts";
import { forbidden } from "../http/api-error.ts";
import { isBeingDeleted } from "./finalizers.ts";
import type { ObjectStore } from "./object-store.ts";
import type { WriteRequest } from "./write-request.ts";

/** @throws ApiError If a client writes among encrypted objects, other than to finish a deletion. */
export async function checkPlainTextAllowed(
  store: ObjectStore,
  { kind, name, verb }: WriteRequest,
  current: CachedObject | undefined,
): Promise<void> {
  if (verb === "internal" || (current !== undefined && isBeingDeleted(current.stored))) return;
  if (!(await store.cacheOf(kind)).unreadable.hasCiphertext) return;
  throw forbidden(
    kind,
    name,
    `other ${kind.plural} in this store are encrypted, and this one would be stored as plain text; send it to the cluster's kube-apiserver with kubectl apply`,
  );
}
