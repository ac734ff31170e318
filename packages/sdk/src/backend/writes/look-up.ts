/** Reads the current state of one resource from the system. */

import type { ResourceRef } from "../../contract/index.ts";
import type { CacheUpdater } from "../changes/cache-updater.ts";
import type { Driver } from "../driver.ts";
import type { WriteQueue } from "./write-queue.ts";

/** The dependencies of `lookUp`. */
export interface LookUpParts {
  readonly driver: Driver;
  readonly updater: CacheUpdater;
  readonly queue: WriteQueue;
}

/**
 * Resolves when the cache shows the resource's current state. Call it from this resource's queue.
 */
export function lookUp(ref: ResourceRef, { driver, updater, queue }: LookUpParts): Promise<void> {
  const resolve = (): Promise<void> => updater.resolveOutcome(ref);
  // Only `read` makes one request per resource and needs a concurrency slot. `load` and `sync` are
  // shared.
  const isShared = driver.changes !== undefined || driver.read === undefined;
  return isShared ? resolve() : queue.limited(resolve);
}
