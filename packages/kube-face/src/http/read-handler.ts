/** Handles GET: one object, a list, or a watch. */

import type { KindCache } from "../cache/kind-cache.ts";
import { isBuiltIn } from "../kinds/kind.ts";
import { damageOf, damageWarnings } from "../resources/damage.ts";
import { definitionKind } from "../resources/object-store.ts";
import { readObject } from "../resources/read-object.ts";
import { scaleOf } from "../resources/scale.ts";
import { shownObject } from "../resources/shown-object.ts";
import { ApiError, notFound } from "./api-error.ts";
import {
  type ApiContext,
  type ApiRequest,
  type ApiResponse,
  isTrue,
  jsonResponse,
} from "./exchange.ts";
import { awaitVersion, requestedVersion } from "./future-version.ts";
import { listObjects } from "./list-objects.ts";
import { renderingOf, renderList, renderObject } from "./render.ts";
import { refreshSelection, selectionOf } from "./selection.ts";
import { isWatch, type Target } from "./target.ts";
import { watchObjects } from "./watch-objects.ts";

const endpointsWarning =
  "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice";

export async function handleRead(
  context: ApiContext,
  target: Target,
  request: ApiRequest,
): Promise<ApiResponse> {
  const { store } = context;
  const { kind, namespace, name, subresource } = target;
  const { query } = request;
  const cache = await store.cacheOf(kind);
  if (isWatch(target, query)) return handleWatch(context, cache, target, request);
  if (query.has("resourceVersion")) await awaitVersion(cache, requestedVersion(query));
  const rendering = renderingOf(kind, request);
  const warnings = isBuiltIn(kind, "Endpoints") ? [endpointsWarning] : [];
  const unreadable = cache.unreadable.describe(kind.plural, namespace, name);
  if (name === undefined) {
    if (unreadable !== undefined) warnings.push(`[unsupported_format] ${unreadable}`);
    const { objects, metadata } = await listObjects(cache, target, query);
    const items = objects.map((object) => shownObject(kind, object));
    warnings.push(...(await damageWarnings(store, kind, namespace)));
    return jsonResponse(200, renderList(rendering, items, metadata), warnings);
  }
  const key = { namespace, name };
  // kubectl gives up if it cannot read the object first. After a 404 it sends the whole manifest.
  const isApply = request.header("kubectl-command") === "kubectl apply";
  if (isApply && (await damageOf(store, kind, key)) !== undefined) throw notFound(kind, name);
  const found = await readObject(store, kind, key);
  if (found === undefined && unreadable !== undefined)
    throw new ApiError(406, "NotAcceptable", unreadable);
  if (found === undefined) throw notFound(kind, name);
  const object = shownObject(kind, found);
  const body = subresource === "scale" ? scaleOf(kind, object) : object;
  return jsonResponse(200, renderObject(rendering, body), warnings);
}

async function handleWatch(
  { store, controllers }: ApiContext,
  cache: KindCache,
  target: Target,
  request: ApiRequest,
): Promise<ApiResponse> {
  const { kind } = target;
  const { query } = request;
  const rendering = renderingOf(kind, request);
  const selection = selectionOf(target, query);
  const since = requestedVersion(query);
  const wantsState = isTrue(query, "sendInitialEvents");
  if (wantsState) await awaitVersion(cache, since);
  const isOld = since > 0n && since < cache.latest && cache.changesSince(since) === undefined;
  const earlier = isOld && !wantsState ? await cache.loadStateAt(since) : undefined;
  await refreshSelection(cache, selection);
  const isPolled = store.backend.live !== undefined;
  const hasDefinition = kind.definition !== undefined && store.simulates(definitionKind);
  const definitions = hasDefinition ? await store.cacheOf(definitionKind) : undefined;
  return {
    code: 200,
    contentType: "application/json",
    body(output) {
      controllers.noteWatch(request.header("user-agent"), output);
      watchObjects(cache, { query, rendering, selection, isPolled, definitions, earlier }, output);
    },
  };
}
