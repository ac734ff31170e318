/**
 * Streams the changes of a kind to a client, starting from a resourceVersion or from the current
 * state.
 */

import type { Writable } from "node:stream";
import type { CachedObject, Change, ListedState } from "../cache/cached-object.ts";
import { changesBetween } from "../cache/earlier-state.ts";
import type { KindCache } from "../cache/kind-cache.ts";
import { manifestBytes } from "../cache/parse-manifest.ts";
import { apiVersionOf, type Kind } from "../kinds/kind.ts";
import { shownObject } from "../resources/shown-object.ts";
import { isSame, type JsonObject } from "../values/json.ts";
import { ApiError, toApiError } from "./api-error.ts";
import { EventWriter, type WatchEvent } from "./event-writer.ts";
import { isTrue } from "./exchange.ts";
import { awaitVersion, requestedVersion } from "./future-version.ts";
import { type Rendering, renderObject } from "./render.ts";
import type { Selection } from "./selection.ts";

const bookmarkMs = 60_000;
const defaultTimeoutSeconds = 1_800;
const maxTimeoutSeconds = 86_400;
/** The memory that a waiting change takes besides its manifest. */
const changeOverheadBytes = 512;

export interface WatchRequest {
  readonly query: URLSearchParams;
  readonly rendering: Rendering;
  readonly selection: Selection;
  /** Whether the backend has a live view that can change without a watch event. */
  readonly isPolled: boolean;
  /** The stored definitions, if one of them declares the kind. */
  readonly definitions?: KindCache | undefined;
  /** The state at the requested version, if the cache's history does not reach back to it. */
  readonly earlier?: ListedState | undefined;
}

export function watchObjects(cache: KindCache, request: WatchRequest, output: Writable): void {
  // The client left while the cache was loading, so no close event will come.
  if (output.destroyed) return;
  const { query, rendering, selection, definitions } = request;
  const writer = new EventWriter(output);
  const cleanups: (() => void)[] = [];
  output.once("close", () => {
    for (const cleanup of cleanups) cleanup();
  });

  const after = sendStart(cache, request, writer);
  const sendChange = (change: Change): void => {
    if (change.position <= after || !selection.isInScope(change.object)) return;
    writer.add(changeEvents([change], request), change.bytes + changeOverheadBytes);
  };
  cleanups.push(cache.listen(sendChange));

  const seconds = Number(query.get("timeoutSeconds")) || defaultTimeoutSeconds;
  const timeout = setTimeout(() => writer.end(), Math.min(seconds, maxTimeoutSeconds) * 1_000);
  cleanups.push(() => clearTimeout(timeout));
  if (isTrue(query, "allowWatchBookmarks")) {
    const sendBookmark = async (): Promise<void> => {
      // A recent position lets the client continue on a server that started later.
      if (cache.hasPositions) await cache.catchUp().catch(() => {});
      if (cache.latest >= after) writer.add([bookmark(rendering, cache.latest)]);
    };
    const bookmarks = setInterval(() => void sendBookmark(), bookmarkMs);
    cleanups.push(() => clearInterval(bookmarks));
  }
  if (request.isPolled) cleanups.push(cache.poll(selection.isInScope));
  if (definitions !== undefined) {
    // As in a cluster, the client has to watch again, and then gets the new schema or a 404.
    const endIfRedefined = (): void => {
      if (isRedefined(rendering.kind, definitions)) writer.end();
    };
    cleanups.push(definitions.listen(endIfRedefined));
    endIfRedefined();
  }
}

/**
 * Sends the current state or the missed changes. Returns the position up to which later changes are
 * left out.
 */
function sendStart(cache: KindCache, request: WatchRequest, writer: EventWriter): bigint {
  const { query, rendering, earlier } = request;
  const { range } = request.selection;
  const fail = (error: unknown): void => {
    writer.add([{ type: "ERROR", object: toApiError(error).status }]);
    writer.end();
  };
  const bytesOf = (object: CachedObject): number => manifestBytes(object) + changeOverheadBytes;
  const since = requestedVersion(query);
  const wantsInitialEvents = isTrue(query, "sendInitialEvents");
  if (wantsInitialEvents || (since === 0n && !query.has("sendInitialEvents"))) {
    const end = bookmark(rendering, cache.latest, { "k8s.io/initial-events-end": "true" });
    writer.add(stateEvents(writer.counting(cache.current.values(range), bytesOf), request));
    if (wantsInitialEvents) writer.add([end]);
  } else if (cache.hasPositions && since > cache.latest) {
    awaitVersion(cache, since).catch(fail);
    return since;
  } else if (since > 0n) {
    const missed =
      cache.changesSince(since) ??
      (earlier && changesBetween(earlier.values(range), since, cache.current.values(range)));
    const counted = missed && writer.counting(missed, ({ object }) => bytesOf(object));
    if (counted !== undefined) writer.add(changeEvents(counted, request));
    else fail(new ApiError(410, "Expired", `too old resource version: ${since} (${cache.latest})`));
  }
  return -1n;
}

function* stateEvents(
  objects: Iterable<CachedObject>,
  { rendering, selection }: WatchRequest,
): Generator<WatchEvent> {
  for (const object of objects)
    if (selection.matches(object)) yield event("ADDED", rendering, object);
}

function* changeEvents(
  changes: Iterable<Change>,
  { rendering, selection }: WatchRequest,
): Generator<WatchEvent> {
  for (const { type, object, before } of changes) {
    const wasSelected = before !== undefined && selection.matches(before);
    if (type === "DELETED") {
      if (wasSelected) yield event("DELETED", rendering, object);
    } else if (selection.matches(object)) {
      yield event(wasSelected ? "MODIFIED" : "ADDED", rendering, object);
    } else if (wasSelected) {
      // The object left the selection, which looks like a deletion to this client.
      yield event("DELETED", rendering, { ...before, resourceVersion: object.resourceVersion });
    }
  }
}

function event(type: string, rendering: Rendering, object: CachedObject): WatchEvent {
  return { type, object: renderObject(rendering, shownObject(rendering.kind, object)) };
}

function bookmark(rendering: Rendering, position: bigint, annotations?: JsonObject): WatchEvent {
  const { kind, form } = rendering;
  const metadata = { resourceVersion: String(position), annotations };
  const object = { kind: kind.kind, apiVersion: apiVersionOf(kind), metadata };
  return {
    type: "BOOKMARK",
    object: form === "metadata" ? renderObject(rendering, object) : object,
  };
}

function isRedefined(kind: Kind, definitions: KindCache): boolean {
  const current = definitions.get({ namespace: undefined, name: kind.definition?.name ?? "" });
  return !isSame(current?.stored["spec"], kind.definition?.spec);
}
