/** Reads single entries from a driver, using `load` if it has no `read`. */

import { BackendError, type ResourceRef } from "../../contract/index.ts";
import { referenceKey } from "../../reference/index.ts";
import type { Driver } from "../driver.ts";
import type { LoadedEntry } from "../stored-entry.ts";
import type { Clock } from "../async/clock.ts";
import { SharedCall } from "../async/shared-call.ts";
import { TimeSlices } from "../async/time-slices.ts";
import { Damage } from "./damage.ts";
import { checkedLoad, checkHasReference } from "../driver-results.ts";

/** The requested entries from one load. */
interface Found {
  readonly entries: ReadonlyMap<string, LoadedEntry>;
  readonly damage: Damage;
}

/** Concurrent callers share one load, which costs the same for one resource as for many. */
export class EntryFinder {
  readonly #driver: Driver;
  readonly #clock: Clock;
  /** The keys to keep from the next load. */
  #wanted = new Set<string>();
  readonly #load: SharedCall<Found>;

  constructor(driver: Driver, clock: Clock) {
    this.#driver = driver;
    this.#clock = clock;
    this.#load = new SharedCall(
      () => this.#findWanted(),
      (error) => BackendError.is(error) && error.retryable,
    );
  }

  /** The method that `find` calls, for messages. */
  get member(): string {
    return this.#driver.read === undefined ? "driver.load" : "driver.read";
  }

  /** @throws BackendError `corrupt` if the entry cannot be read, or the driver's error. */
  async find(ref: ResourceRef): Promise<LoadedEntry | undefined> {
    if (this.#driver.read !== undefined) return this.#driver.read(ref);
    const key = referenceKey(ref);
    this.#wanted.add(key);
    const { entries, damage } = await this.#load.result();
    const found = entries.get(key);
    if (found === undefined) damage.refuseReference(ref);
    return found;
  }

  async #findWanted(): Promise<Found> {
    const wanted = this.#wanted;
    this.#wanted = new Set();
    const { entries: all, damaged = [] } = await checkedLoad(this.#driver);
    const entries = new Map<string, LoadedEntry>();
    const slices = TimeSlices.of(this.#clock);
    for await (const entry of all) {
      checkHasReference(entry, "driver.load");
      const key = referenceKey(entry.ref);
      if (wanted.has(key)) entries.set(key, entry);
      if (slices.isOver) await slices.pause();
    }
    const damage = new Damage();
    damage.replaceAll(damaged);
    return { entries, damage };
  }
}
