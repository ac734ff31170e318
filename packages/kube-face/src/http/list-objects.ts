/** Selects the objects of a collection request, one page at a time. */

import { type CachedObject, cacheKey } from "../cache/cached-object.ts";
import type { KindCache } from "../cache/kind-cache.ts";
import { selectorOf } from "../resources/selectors.ts";
import { shownObject } from "../resources/shown-object.ts";
import type { JsonObject } from "../values/json.ts";
import { ApiError, badRequest } from "./api-error.ts";
import { awaitVersion } from "./future-version.ts";
import type { Target } from "./target.ts";

export interface Selection {
  /** Whether the object is in the namespace, and has the name, of the URL. */
  readonly isInScope: (object: CachedObject) => boolean;
  /** Whether it is in scope and matches the selectors. */
  readonly matches: (object: CachedObject) => boolean;
  readonly hasSelectors: boolean;
}

/** @throws ApiError If a selector is malformed. */
export function selectionOf({ kind, namespace, name }: Target, query: URLSearchParams): Selection {
  const selects = selectorOf(kind, query);
  const isInScope = (object: CachedObject): boolean =>
    (namespace === undefined || object.namespace === namespace) &&
    (name === undefined || object.name === name);
  return {
    isInScope,
    matches: (object) => isInScope(object) && (selects?.(shownObject(kind, object)) ?? true),
    hasSelectors: selects !== undefined,
  };
}

/** Reads the system's current view of the managed objects in scope. @throws BackendError */
export function refreshSelection(cache: KindCache, { isInScope }: Selection): Promise<void> {
  const managed: CachedObject[] = [];
  for (const object of cache.values()) {
    if (object.management !== undefined && isInScope(object)) managed.push(object);
  }
  return cache.refresh(managed);
}

export interface Page {
  readonly objects: readonly CachedObject[];
  /** The list's metadata, with a `continue` token if more objects follow. */
  readonly metadata: JsonObject;
}

/** All pages of a list show the state at the same resourceVersion. */
interface PageStart {
  readonly resourceVersion: bigint;
  /** The key of the last object on the previous page. */
  readonly after: string;
}

/** @throws ApiError @throws BackendError */
export async function listObjects(
  cache: KindCache,
  target: Target,
  query: URLSearchParams,
): Promise<Page> {
  const selection = selectionOf(target, query);
  const limit = limitOf(query);
  const requested = requestedStart(query);
  if (requested === undefined) await refreshSelection(cache, selection);
  else await awaitVersion(cache, requested.resourceVersion);
  const { resourceVersion, after } = requested ?? { resourceVersion: cache.latest, after: "" };
  const state = await cache.loadStateAt(resourceVersion);
  if (state === undefined) {
    const message = `resourceVersion ${resourceVersion} is not available; list again without continue or resourceVersion`;
    throw new ApiError(410, "Expired", message);
  }

  const objects: CachedObject[] = [];
  let remaining = 0;
  for (const object of state) {
    if ((after !== "" && cacheKey(object) <= after) || !selection.matches(object)) continue;
    if (objects.length < limit) objects.push(object);
    else remaining++;
    // With selectors the remainder is not counted, so one more match is enough.
    if (remaining > 0 && selection.hasSelectors) break;
  }
  const metadata: JsonObject = { resourceVersion: String(resourceVersion) };
  const last = objects.at(-1);
  if (remaining > 0 && last !== undefined) {
    metadata["continue"] = Buffer.from(`${resourceVersion}:${cacheKey(last)}`).toString(
      "base64url",
    );
    if (!selection.hasSelectors) metadata["remainingItemCount"] = remaining;
  }
  return { objects, metadata };
}

function limitOf(query: URLSearchParams): number {
  const text = query.get("limit") || "0";
  if (!/^-?\d+$/.test(text)) throw badRequest("limit must be an integer");
  // kube-apiserver serves resourceVersion 0 from its cache in one piece, and informers rely on
  // that.
  const isUnlimited = Number(text) <= 0 || query.get("resourceVersion") === "0";
  return isUnlimited ? Number.POSITIVE_INFINITY : Number(text);
}

/** Returns undefined if the client wants the current state. */
function requestedStart(query: URLSearchParams): PageStart | undefined {
  const token = query.get("continue") ?? "";
  if (token !== "") {
    const text = Buffer.from(token, "base64url").toString();
    const [, version, after] = /^(\d{1,20}):(.+)$/s.exec(text) ?? [];
    if (version === undefined || after === undefined) {
      throw badRequest("invalid continue token: pass the token of the previous page unchanged");
    }
    return { resourceVersion: BigInt(version), after };
  }
  if (query.get("resourceVersionMatch") !== "Exact") return undefined;
  const version = query.get("resourceVersion") ?? "";
  if (!/^[1-9]\d{0,19}$/.test(version)) {
    const message = "resourceVersionMatch=Exact requires a resourceVersion other than 0";
    throw new ApiError(422, "Invalid", message);
  }
  return { resourceVersion: BigInt(version), after: "" };
}
