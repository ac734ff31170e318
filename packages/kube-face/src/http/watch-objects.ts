/** Streams the changes of a kind to a client, starting from a resourceVersion or from the current state. */

import type { Writable } from "node:stream";
import type { CachedObject, Change } from "../cache/cached-object.ts";
import type { KindCache } from "../cache/kind-cache.ts";
import { apiVersionOf } from "../kinds/kind.ts";
import { shownObject } from "../resources/shown-object.ts";
import type { JsonObject } from "../values/json.ts";
import { ApiError } from "./api-error.ts";
import { isTrue } from "./exchange.ts";
import type { Selection } from "./list-objects.ts";
import { type Rendering, renderObject } from "./render.ts";

const bookmarkMs = 60_000;
const defaultTimeoutSeconds = 1_800;
const maxTimeoutSeconds = 86_400;
/** A client that falls this far behind is disconnected. The initial state does not count. */
const maxBufferedBytes = 64 * 1024 * 1024;

export interface WatchRequest {
  readonly query: URLSearchParams;
  readonly rendering: Rendering;
  readonly selection: Selection;
  /** Whether the backend has a live view that can change without a watch event. */
  readonly isPolled: boolean;
}

export function watchObjects(cache: KindCache, request: WatchRequest, output: Writable): void {
  // The client left while the cache was loading, so no close event will come.
  if (output.destroyed) return;
  const { query, rendering, selection } = request;
  const { kind } = rendering;
  let bufferLimit = Number.POSITIVE_INFINITY;
  const send = (type: string, object: JsonObject): void => {
    // A stream that has ended stays open until a slow client has read the rest.
    if (output.writableEnded || output.destroyed) return;
    output.write(`${JSON.stringify({ type, object })}\n`);
    if (output.writableLength > bufferLimit) output.destroy();
  };
  const sendObject = (type: string, object: CachedObject): void =>
    send(type, renderObject(rendering, shownObject(kind, object)));
  const sendBookmark = (extra: JsonObject = {}): void => {
    const metadata = { resourceVersion: String(cache.latest), ...extra };
    const bookmark = { kind: kind.kind, apiVersion: apiVersionOf(kind), metadata };
    send("BOOKMARK", rendering.form === "metadata" ? renderObject(rendering, bookmark) : bookmark);
  };
  const sendChange = ({ type, object, before }: Change): void => {
    const wasSelected = before !== undefined && selection.matches(before);
    if (type === "DELETED") {
      if (wasSelected) sendObject("DELETED", object);
    } else if (selection.matches(object)) {
      sendObject(wasSelected ? "MODIFIED" : "ADDED", object);
    } else if (wasSelected) {
      // The object left the selection, which looks like a deletion to this client.
      sendObject("DELETED", { ...before, resourceVersion: object.resourceVersion });
    }
  };

  const version = query.get("resourceVersion") ?? "";
  const since = /^\d+$/.test(version) ? BigInt(version) : 0n;
  const wantsInitialEvents = isTrue(query, "sendInitialEvents");
  if (wantsInitialEvents || (since === 0n && !query.has("sendInitialEvents"))) {
    for (const object of cache.values()) if (selection.matches(object)) sendObject("ADDED", object);
    if (wantsInitialEvents) sendBookmark({ annotations: { "k8s.io/initial-events-end": "true" } });
  } else if (since > 0n) {
    const missed = cache.changesSince(since);
    if (missed === undefined) {
      const message = `too old resource version: ${since} (${cache.latest})`;
      send("ERROR", new ApiError(410, "Expired", message).status);
      output.end();
      return;
    }
    for (const change of missed) sendChange(change);
  }

  bufferLimit = output.writableLength + maxBufferedBytes;
  output.once("close", cache.listen(sendChange));
  const seconds = Number(query.get("timeoutSeconds")) || defaultTimeoutSeconds;
  const timeout = setTimeout(() => output.end(), Math.min(seconds, maxTimeoutSeconds) * 1_000);
  output.once("close", () => clearTimeout(timeout));
  if (isTrue(query, "allowWatchBookmarks")) {
    const bookmarks = setInterval(() => sendBookmark(), bookmarkMs);
    output.once("close", () => clearInterval(bookmarks));
  }
  if (request.isPolled) output.once("close", cache.poll(selection.isInScope));
}
