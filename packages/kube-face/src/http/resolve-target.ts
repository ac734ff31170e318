/**
 * Finds what a path refers to, and waits until the server knows every earlier write that affects
 * the answer.
 */

import { reservedKinds } from "../kinds/built-in-kinds.ts";
import { apiVersionOf, isStored, type Kind, qualifiedName } from "../kinds/kind.ts";
import { definitionKind, namespaceKind, type ObjectStore } from "../resources/object-store.ts";
import { ApiError, unknownPath } from "./api-error.ts";
import type { ApiRequest } from "./exchange.ts";
import { isWatch, type ResourcePath, type Target, targetOf } from "./target.ts";

/** @throws ApiError @throws BackendError */
export async function resolveTarget(
  store: ObjectStore,
  path: ResourcePath,
  request: ApiRequest,
): Promise<Target> {
  const acceptsStale = request.method === "GET" && request.query.get("resourceVersion") === "0";
  for (;;) {
    // Each step costs more than the one before: a fixed list, the cached definitions, then the
    // backend.
    const target =
      targetOf(path, reservedKinds) ??
      targetOf(path, await store.kinds()) ??
      targetOf(path, await store.discover());
    if (target === undefined) throw unknownResource(path, await store.kinds());
    const { kind, namespace } = target;
    if (!store.needsCatchUp || acceptsStale) {
      await store.checkVisible(kind, namespace);
      return target;
    }
    const hasDefinition = kind.custom !== undefined && store.simulates(definitionKind);
    const definition = { namespace: undefined, name: qualifiedName(kind) };
    const mayCreate = namespace !== undefined && !["GET", "DELETE"].includes(request.method);
    // Together, these cost the store one round trip.
    await Promise.all([
      catchUpObjects(store, target, request),
      hasDefinition && store.catchUp(definitionKind, definition),
      mayCreate &&
        store.simulates(namespaceKind) &&
        store.catchUp(namespaceKind, { namespace: undefined, name: namespace }),
    ]);
    // With an outdated schema, a write would drop the fields that another server has just added.
    if (!hasDefinition || targetOf(path, await store.kinds())?.kind === target.kind) return target;
  }
}

async function catchUpObjects(
  store: ObjectStore,
  target: Target,
  { method, query }: ApiRequest,
): Promise<void> {
  const { kind, namespace, name } = target;
  if (!isStored(kind)) return;
  if (name !== undefined && !isWatch(target, query)) {
    await store.catchUp(kind, { namespace, name });
    return;
  }
  // A managed create catches up later, with just the object that its body names.
  if (method === "POST" && !store.simulates(kind, namespace)) return;
  await store.catchUp(kind);
  await store.checkVisible(kind, namespace);
}

function unknownResource({ plural, apiVersion }: ResourcePath, kinds: readonly Kind[]): ApiError {
  const versions = kinds.filter((kind) => kind.plural === plural).map(apiVersionOf);
  if (versions.length === 0 || versions.includes(apiVersion)) return unknownPath();
  const message = `${plural} are not served in ${apiVersion}; use apiVersion ${versions.join(" or ")}`;
  return new ApiError(404, "NotFound", message);
}
