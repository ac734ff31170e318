/** Connects a new watch to the state of its store. */

import type { Cursor, ResourceFormat, Watch, WatchOptions } from "../../contract/index.ts";
import { refuseAborted } from "../async/unless-aborted.ts";
import type { Entry } from "../cache/entry.ts";
import type { Position } from "../feed-event.ts";
import type { StoreState } from "../store-state.ts";
import type { KeepAlive } from "./keep-alive.ts";
import { type WatchScope, WatchStream } from "./watch-stream.ts";

interface WatchOwner {
  readonly canResume: boolean;
  readonly keepAlive: KeepAlive | undefined;
  /** Adds the backend's name and the verb to an error. */
  readonly reported: (error: unknown) => Error;
}

/**
 * Opens a watch that resumes from the cursor if possible, and otherwise replays the current state.
 */
export function openWatch(
  state: StoreState,
  scope: WatchScope,
  { signal, since, skipDamaged = false }: WatchOptions,
  { canResume, keepAlive, reported }: WatchOwner,
): Watch {
  // The signal may have been aborted since the caller's last await, when no listener was attached.
  refuseAborted(signal);
  const { damage, broadcaster, cache, renderer, slices } = state;
  const missed = since === undefined || !canResume ? undefined : broadcaster.since(since);
  const source = {
    view: () => {
      try {
        if (!skipDamaged) damage.refuseList(scope.kind, scope.namespace);
      } catch (error) {
        throw reported(error);
      }
      return cache.list(scope.kind, scope.namespace, slices);
    },
    slices,
    keepAlive,
    get cursor(): Cursor {
      return broadcaster.cursor;
    },
    get replayCursor(): Cursor {
      return broadcaster.replayCursor;
    },
    get position(): Position | undefined {
      return state.position;
    },
    render: (entry: Entry, format: ResourceFormat) => renderer.leniently(entry, format),
    closed: (stream: WatchStream) => {
      broadcaster.unsubscribe(stream);
      signal?.removeEventListener("abort", abort);
    },
  };
  const stream = new WatchStream(source, scope, missed);
  const abort = (): void => void stream.close();
  signal?.addEventListener("abort", abort);
  broadcaster.subscribe(stream);
  if (since !== undefined && missed === undefined)
    stream.reset("cannot resume: the cursor is too old or unknown");
  return stream;
}
