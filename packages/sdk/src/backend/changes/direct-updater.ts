/** The cache updater for drivers without `changes`. */

import type { ResourceRef, Revision } from "../../contract/index.ts";
import type { Driver, Written } from "../driver.ts";
import { StoreFailedError } from "../driver-errors.ts";
import { type Entry, entryOf } from "../cache/entry.ts";
import type { Clock } from "../async/clock.ts";
import type { CacheUpdater } from "./cache-updater.ts";
import { EntryCache } from "../cache/cache.ts";
import { EntryFinder } from "../cache/entry-finder.ts";
import type { StoreState } from "../store-state.ts";

/** Applies each completed write to the cache at once. No other client writes to the system. */
export class DirectUpdater implements CacheUpdater {
  readonly canCatchUp = false;
  readonly #driver: Driver;
  readonly #state: StoreState;
  readonly finder: EntryFinder;

  constructor(driver: Driver, state: StoreState, clock: Clock) {
    this.#driver = driver;
    this.#state = state;
    this.finder = new EntryFinder(driver, clock);
  }

  async put(entry: Entry, written: Written | void): Promise<Revision> {
    const { revision = entry.revision } = written ?? {};
    this.#state.written(revision === entry.revision ? entry : entryOf(entry, revision));
    return revision;
  }

  async removed(ref: ResourceRef): Promise<void> {
    this.#state.removed(ref);
  }

  async replaced(entries: readonly Entry[]): Promise<void> {
    const cache = new EntryCache();
    cache.replaceAll(entries);
    this.#state.adopt({ cache, damaged: [] });
  }

  /** Reloads to learn the result. If that fails too, the state is unknown and the store fails. */
  async replaceFailed(cause: unknown): Promise<void> {
    try {
      await this.#state.load(this.#driver);
    } catch {
      throw new StoreFailedError("could not determine whether a failed restore took effect", {
        cause,
      });
    }
  }

  async catchUp(): Promise<void> {}

  async catchUpResource(): Promise<boolean> {
    return true;
  }

  resolveOutcome(ref: ResourceRef): Promise<void> {
    return this.#state.resolveOutcome(ref, this.finder);
  }
}
