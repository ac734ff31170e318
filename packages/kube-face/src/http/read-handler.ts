/** Handles GET: one object, a list, or a watch. */

import { isBuiltIn } from "../kinds/kind.ts";
import { readObject } from "../resources/read-object.ts";
import { scaleOf } from "../resources/scale.ts";
import { shownObject } from "../resources/shown-object.ts";
import { notFound } from "./api-error.ts";
import {
  type ApiContext,
  type ApiRequest,
  type ApiResponse,
  isTrue,
  jsonResponse,
} from "./exchange.ts";
import { listObjects, refreshSelection, selectionOf } from "./list-objects.ts";
import { renderingOf, renderList, renderObject } from "./render.ts";
import type { Target } from "./target.ts";
import { watchObjects } from "./watch-objects.ts";

const endpointsWarning =
  "v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice";

export async function handleRead(
  { store, controllers }: ApiContext,
  target: Target,
  request: ApiRequest,
): Promise<ApiResponse> {
  const { kind, namespace, name, subresource } = target;
  const { query } = request;
  const rendering = renderingOf(kind, request);
  const cache = await store.cacheOf(kind);
  if (target.isWatch || isTrue(query, "watch")) {
    const selection = selectionOf(target, query);
    await refreshSelection(cache, selection);
    const isPolled = store.backend.live !== undefined;
    return {
      code: 200,
      contentType: "application/json",
      body(output) {
        controllers.noteWatch(request.header("user-agent"), output);
        watchObjects(cache, { query, rendering, selection, isPolled }, output);
      },
    };
  }
  const warnings = isBuiltIn(kind, "Endpoints") ? [endpointsWarning] : [];
  if (name === undefined) {
    const { objects, metadata } = await listObjects(cache, target, query);
    const items = objects.map((object) => shownObject(kind, object));
    return jsonResponse(200, renderList(rendering, items, metadata), warnings);
  }
  const found = await readObject(store, kind, { namespace, name });
  if (found === undefined) throw notFound(kind, name);
  const object = shownObject(kind, found);
  const body = subresource === "scale" ? scaleOf(kind, object) : object;
  return jsonResponse(200, renderObject(rendering, body), warnings);
}
