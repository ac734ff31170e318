/** Streams the changes of a kind to a client, from a point that it knows or from the state as it is. */

import type { ServerResponse } from "node:http";
import type { CachedObject, Change } from "../cache/cached-object.ts";
import type { KindCache } from "../cache/kind-cache.ts";
import { ApiError } from "../http/api-error.ts";
import { type Rendering, renderObject } from "../http/render.ts";
import { apiVersionOf } from "../kinds/kind.ts";
import type { JsonObject } from "../values/json.ts";
import { shownObject } from "./shown-object.ts";

const bookmarkMs = 60_000;
const defaultTimeoutSeconds = 1_800;
/** How much may wait for a client that does not read, beside the state that it begins with. */
const maxWaitingBytes = 64 * 1024 * 1024;

export interface WatchRequest {
  readonly query: URLSearchParams;
  readonly rendering: Rendering;
  readonly selects: (object: CachedObject) => boolean;
}

export function watchObjects(
  cache: KindCache,
  { query, rendering, selects }: WatchRequest,
  response: ServerResponse,
): void {
  // Nothing tells any more that a connection closes which is closed already.
  if (response.destroyed) return;
  const { kind } = rendering;
  response.writeHead(200, { "content-type": "application/json" });
  response.flushHeaders();
  let limit = Number.POSITIVE_INFINITY;
  const send = (type: string, object: JsonObject): void => {
    // One that has ended stays open until a slow client has read the rest.
    if (response.writableEnded || response.destroyed) return;
    response.write(`${JSON.stringify({ type, object })}\n`);
    if (response.writableLength > limit) response.destroy();
  };
  const sendObject = (type: string, object: CachedObject): void =>
    send(type, renderObject(rendering, shownObject(kind, object)));
  const sendBookmark = (annotations?: JsonObject): void => {
    const resourceVersion = String(cache.latest);
    const metadata = { resourceVersion, ...(annotations === undefined ? {} : { annotations }) };
    send("BOOKMARK", { kind: kind.kind, apiVersion: apiVersionOf(kind), metadata });
  };
  const sendChange = ({ type, object, before }: Change): void => {
    const wasSelected = before !== undefined && selects(before);
    if (type === "DELETED") {
      if (wasSelected) sendObject("DELETED", object);
    } else if (selects(object)) sendObject(wasSelected ? "MODIFIED" : "ADDED", object);
    // For this client it is gone.
    else if (wasSelected) {
      sendObject("DELETED", { ...before, resourceVersion: object.resourceVersion });
    }
  };

  const asked = query.get("resourceVersion") ?? "";
  const since = /^\d+$/.test(asked) ? BigInt(asked) : 0n;
  const wantsState = query.get("sendInitialEvents") === "true";
  if (wantsState || since === 0n) {
    for (const object of cache.values()) if (selects(object)) sendObject("ADDED", object);
    if (wantsState) sendBookmark({ "k8s.io/initial-events-end": "true" });
  } else {
    const missed = cache.changesSince(since);
    if (missed === undefined) {
      const message = `too old resource version: ${since} (${cache.latest})`;
      send("ERROR", new ApiError(410, "Expired", message).status);
      response.end();
      return;
    }
    for (const change of missed) sendChange(change);
  }

  limit = response.writableLength + maxWaitingBytes;
  const stop = cache.listen(sendChange);
  const wantsBookmarks = query.get("allowWatchBookmarks") === "true";
  const bookmarks = setInterval(() => {
    if (wantsBookmarks) sendBookmark();
  }, bookmarkMs);
  const seconds = Number(query.get("timeoutSeconds") ?? 0) || defaultTimeoutSeconds;
  const end = setTimeout(() => response.end(), Math.min(seconds, 86_400) * 1_000);
  response.on("close", () => {
    stop();
    clearInterval(bookmarks);
    clearTimeout(end);
  });
}
