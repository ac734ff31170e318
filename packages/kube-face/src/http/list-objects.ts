/** Selects the objects of a collection request, one page at a time. */

import { type CachedObject, cacheKey, keyAfter } from "../cache/cached-object.ts";
import type { KindCache } from "../cache/kind-cache.ts";
import type { JsonObject } from "../values/json.ts";
import { ApiError, badRequest } from "./api-error.ts";
import { awaitVersion } from "./future-version.ts";
import { refreshSelection, selectionOf } from "./selection.ts";
import type { Target } from "./target.ts";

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

  const { from, to } = selection.range;
  const matching = state
    .values({ from: after < from ? from : keyAfter(after), to })
    .filter(selection.matches);
  const objects: CachedObject[] = [];
  const metadata: JsonObject = { resourceVersion: String(resourceVersion) };
  for (const object of matching) {
    const last = objects.at(-1);
    if (last === undefined || objects.length < limit) {
      objects.push(object);
      continue;
    }
    cache.keep(resourceVersion);
    const token = `${resourceVersion}:${cacheKey(last)}`;
    metadata["continue"] = Buffer.from(token).toString("base64url");
    // As in a cluster, the remainder is not counted if there are selectors.
    if (!selection.hasSelectors)
      metadata["remainingItemCount"] = state.count({ from: cacheKey(object), to });
    break;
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
