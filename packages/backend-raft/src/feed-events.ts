/** Converts etcd watch responses to the SDK's change events. */

import type { FeedEvent, StoreChange } from "@engenho/sdk";
import { endedWatch } from "./etcd/etcd-error.ts";
import { deletion, type KeyValue, type WatchedEvent, type WatchResponse } from "./etcd/messages.ts";
import type { Layout } from "./layout.ts";
import { readEntry } from "./read-entry.ts";

/** The store that a watch follows. */
export interface WatchedStore {
  readonly layout: Layout;
  /** The id of the generation that is watched. */
  readonly generation: string;
  /** Events up to and including this revision are already known. */
  readonly from: bigint;
}

/**
 * Yields one event for each revision in a response, so that a transaction's changes become visible
 * together.
 *
 * @throws BackendError if the watch was cancelled.
 */
export function* feedEvents(
  response: WatchResponse,
  store: WatchedStore,
): Generator<FeedEvent, void> {
  if (response.compactRevision > 0n) {
    yield { type: "gap", reason: "etcd compacted revisions that this handle had not yet seen" };
    return;
  }
  if (response.canceled) throw endedWatch(response.cancelReason);
  for (const [position, events] of byRevision(response.events)) {
    if (position <= store.from) continue;
    if (events.some(({ kv }) => kv !== undefined && isPointer(kv, store.layout))) {
      yield { type: "gap", reason: "the store was restored from a snapshot" };
      return;
    }
    yield { type: "changes", position, changes: events.flatMap((event) => changeOf(event, store)) };
  }
  // A response without events is a progress notification: everything up to its revision has been
  // delivered.
  if (response.events.length === 0 && !response.created && response.header !== undefined)
    yield { type: "changes", position: response.header.revision, changes: [] };
}

/** etcd delivers all events of a revision consecutively in one response. */
function byRevision(events: readonly WatchedEvent[]): ReadonlyMap<bigint, WatchedEvent[]> {
  return Map.groupBy(events, ({ kv }) => kv?.modRevision ?? 0n);
}

function isPointer({ key }: KeyValue, { pointer }: Layout): boolean {
  return key.length === pointer.length && key.every((byte, i) => byte === pointer[i]);
}

/** Returns no change for a key that is not a resource of this generation. */
function changeOf({ type, kv }: WatchedEvent, store: WatchedStore): readonly StoreChange[] {
  if (kv === undefined) return [];
  if (type === deletion) {
    const ref = store.layout.referenceOf(store.generation, kv.key);
    return ref === undefined ? [] : [{ type: "remove", ref }];
  }
  const found = readEntry(kv, store);
  if (found === undefined) return [];
  if ("where" in found) return [{ type: "damage", damaged: found }];
  return [{ type: "put", entry: found }];
}
