/** Makes a driver's completed writes visible in the cache. */

import type { ResourceRef, Revision } from "../../contract/index.ts";
import type { Written } from "../driver.ts";
import type { Entry } from "../cache/entry.ts";

/**
 * The write methods are called after the driver has resolved. They resolve when readers can see the
 * result.
 */
export interface CacheUpdater {
  /**
   * Whether the cache can lag behind other writers and {@link CacheUpdater.catchUp} can bring it up
   * to date.
   */
  readonly canCatchUp: boolean;
  /**
   * An entry was put. Resolves to the revision that the system assigned, or else the entry's own.
   * `before` is what the cache had when the write was sent, if the caller knows it.
   */
  put(entry: Entry, written: Written | void, before?: Entry): Promise<Revision>;
  /** A resource was removed. */
  removed(ref: ResourceRef, written: Written | void, before?: Entry): Promise<void>;
  /**
   * Everything was replaced at once, which took `writeMs`. It may also resolve in an outage that
   * lasts until readers can see the result.
   */
  replaced(entries: readonly Entry[], written: Written | void, writeMs: number): Promise<void>;
  /**
   * `replaceAll` failed with an unknown outcome. Throws StoreFailedError if the result cannot be
   * determined.
   */
  replaceFailed(cause: unknown): Promise<void>;
  /**
   * Waits until the cache includes every write acknowledged before this call. Errors have outcome
   * `none`.
   */
  catchUp(signal?: AbortSignal): Promise<void>;
  /**
   * Like `catchUp`, for one resource. Resolves to false if the system reports that it does not
   * exist, even if it is still cached.
   */
  catchUpResource(ref: ResourceRef, signal?: AbortSignal): Promise<boolean>;
  /** Finds out whether a write with an unknown outcome happened. */
  resolveOutcome(ref: ResourceRef): Promise<void>;
}
