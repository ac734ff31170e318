/** Watches and their events. */

/// <reference lib="esnext.disposable" preserve="true" />

import type { Cursor, Resource } from "./resource.ts";

/**
 * One event of a watch. Handling each type as described keeps an exact copy of the watched
 * resources.
 */
export type WatchEvent =
  /** Add, replace or remove the resource in your copy. */
  | {
      /**
       * `added` for a new or replayed resource, `modified` for an existing one, `deleted` for a
       * removed one.
       */
      readonly type: "added" | "modified" | "deleted";
      /** The resource after the change. For `deleted`, its last body and revision. */
      readonly resource: Resource;
      /** The point after this change. */
      readonly cursor: Cursor;
      /**
       * With the `position` capability: the change's position, shared by a whole transaction. In a
       * replay, that of the bookmark.
       */
      readonly position?: string;
    }
  /** Everything up to this cursor has been delivered. The first bookmark ends the initial state. */
  | {
      /** Marks progress. Nothing has changed. */
      readonly type: "bookmark";
      /** The point up to which everything has been delivered. */
      readonly cursor: Cursor;
      /** With the `position` capability: all later changes have a higher position. */
      readonly position?: string;
    }
  /** A full replay and a bookmark follow. Remove from your copy whatever the replay lacks. */
  | {
      /** The stream starts over. */
      readonly type: "reset";
      /** A one-line explanation, for logs. */
      readonly reason: string;
    };

/**
 * A running watch. Iterate it once, and close it when you are done; leaving a `for await` loop also
 * closes it.
 *
 * For implementers: the iterator's `return` must also end a pending `next`. An async generator does
 * not do that.
 *
 * @example
 * await using watch = await backend.watch("Pod", "default", "yaml");
 * for await (const event of watch) console.log(event.type);
 */
export interface Watch extends AsyncIterable<WatchEvent>, AsyncDisposable {
  /** Ends the iteration and frees the buffer. Idempotent. */
  close(): Promise<void>;
}
