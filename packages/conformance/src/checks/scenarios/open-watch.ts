/** What a scenario knows about a watch and its cursors. */

import type { Cursor, ResourceFormat, StoreBackend, Watch } from "@engenho/sdk";

/** The scope and format of a watch. */
export interface WatchRequest {
  readonly kind: string;
  readonly namespace: string | undefined;
  readonly format: ResourceFormat;
}

/** A saved cursor, and what its holder knows: the last change of each resource. */
export interface SavedCursor {
  readonly cursor: Cursor;
  /** An upper bound on the number of store changes before the cursor. */
  readonly at: number;
  readonly known: () => ReadonlyMap<string, number>;
  /** The scope that the cursor is valid for; undefined means any. */
  readonly request: WatchRequest | undefined;
  readonly text: string;
}

/** A newly opened watch. */
export interface OpenWatch {
  readonly backend: StoreBackend;
  readonly watch: Watch;
  readonly request: WatchRequest;
  /** Its name in the trace. */
  readonly name: string;
  /** Controls the watch's signal. */
  readonly abort: AbortController;
  readonly since: SavedCursor | undefined;
  /** The number of store changes when the watch was requested. */
  readonly at: number;
  /** Where the reader stalls by itself, so that no `next` is pending. */
  readonly stop: "start" | "bookmark" | undefined;
}

/** What a reader shares with the scenario's other readers. */
export interface ReaderGroup {
  /** Whether a reset is a failure. */
  readonly forbidsResets: boolean;
  /** Saves a cursor for a later step. */
  keep(mark: SavedCursor): void;
}
