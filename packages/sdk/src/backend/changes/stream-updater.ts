/** The cache updater for drivers with `changes`. */

import type { ResourceRef, Revision } from "../../contract/index.ts";
import type { Driver, Written } from "../driver.ts";
import { StoreFailedError } from "../driver-errors.ts";
import { equalBytes } from "../cache/bytes.ts";
import { type Entry, entryOf } from "../cache/entry.ts";
import type { ChangeStream } from "./change-stream.ts";
import type { Position } from "../feed-event.ts";
import { checkWritePosition, type WriteMethod, type WritePosition } from "./event-order.ts";
import type { CacheUpdater } from "./cache-updater.ts";
import type { Lifecycle } from "../lifecycle.ts";
import { ResourcePositions } from "./resource-positions.ts";
import { isDuringRollback, RollbackError } from "./rollback.ts";
import type { StoreState } from "../store-state.ts";
import { withoutEffect } from "../without-effect.ts";

/** The dependencies of a StreamUpdater. */
export interface StreamUpdaterParts {
  readonly driver: Driver;
  readonly feed: ChangeStream;
  readonly state: StoreState;
  readonly lifecycle: Lifecycle;
}

/** Leaves the cache to the change stream, and waits until the stream has delivered each write. */
export class StreamUpdater implements CacheUpdater {
  readonly canCatchUp: boolean;
  readonly #feed: ChangeStream;
  readonly #state: StoreState;
  readonly #lifecycle: Lifecycle;
  readonly #resources: ResourcePositions;

  constructor({ driver, feed, state, lifecycle }: StreamUpdaterParts) {
    this.canCatchUp = driver.sync !== undefined;
    this.#feed = feed;
    this.#state = state;
    this.#lifecycle = lifecycle;
    this.#resources = new ResourcePositions(driver, feed);
  }

  async put(entry: Entry, written: Written | void, before?: Entry): Promise<Revision> {
    const { revision = entry.revision } = written ?? {};
    const isUnseen = (): boolean => this.#state.cache.get(entry.ref)?.revision === before?.revision;
    try {
      await this.#feed.waitForWrite(positionOf(written, { name: "put", isUnseen }), () =>
        this.#state.written(entryOf(entry, revision)),
      );
    } catch (error) {
      const stored = await this.#afterRollback(error, entry.ref);
      if (stored?.revision !== revision || !equalBytes(stored.envelope, entry.envelope))
        throw error;
    }
    return revision;
  }

  async removed(ref: ResourceRef, written: Written | void, before?: Entry): Promise<void> {
    const isUnseen = (): boolean =>
      before !== undefined && this.#state.cache.get(ref)?.revision === before.revision;
    try {
      await this.#feed.waitForWrite(positionOf(written, { name: "remove", isUnseen }), () =>
        this.#state.removed(ref),
      );
    } catch (error) {
      if ((await this.#afterRollback(error, ref)) !== undefined) throw error;
    }
  }

  async replaced(_: readonly Entry[], written: Written | void, writeMs: number): Promise<void> {
    const { position } = positionOf(written, { name: "replaceAll", isUnseen: () => false });
    await this.#feed.waitForRestore(position, writeMs);
  }

  /** Nothing to do: if the restore happened, the stream will report it. */
  async replaceFailed(): Promise<void> {}

  async catchUp(signal?: AbortSignal): Promise<void> {
    if (!this.canCatchUp) return;
    try {
      await this.#reach(this.#feed.head(), signal);
    } catch (error) {
      if (!(error instanceof Error && error.cause instanceof RollbackError)) throw error;
      // The store has been reloaded, so a new position can be compared with it.
      await this.#reach(this.#feed.head(), signal);
    }
  }

  async catchUpResource(ref: ResourceRef, signal?: AbortSignal): Promise<boolean> {
    const position = this.#resources.of(ref);
    if (position === undefined) await this.catchUp(signal);
    else if (!(await this.#reach(position, signal))) {
      // A corrupt entry may be this resource, and only a full catch-up shows whether it is still
      // there.
      if (!this.#state.damage.covers(ref)) return false;
      await this.catchUp(signal);
    }
    return true;
  }

  async resolveOutcome(ref: ResourceRef): Promise<void> {
    const mayExist = this.canCatchUp && (await this.catchUpResource(ref));
    if (!mayExist) await this.#reach(this.#feed.head());
    this.#state.markResolved(ref);
  }

  /**
   * Returns what the new history has for a resource, which shows whether a write belongs to it.
   * Throws the write's error if that is not a rollback, or if the system cannot be asked.
   */
  async #afterRollback(error: unknown, ref: ResourceRef): Promise<Entry | undefined> {
    if (!(error instanceof RollbackError)) throw error;
    try {
      await this.catchUp();
    } catch {
      throw error;
    }
    return this.#state.cache.get(ref);
  }

  /** Waits until readers see the position. Resolves to false if there is no position. */
  async #reach(pending: Promise<Position | undefined>, signal?: AbortSignal): Promise<boolean> {
    try {
      const position = await pending;
      if (position !== undefined) await this.#feed.waitFor(position, signal);
      return position !== undefined;
    } catch (error) {
      throw withoutEffect(error instanceof StoreFailedError ? this.#lifecycle.fail(error) : error);
    }
  }
}

function positionOf(written: Written | void, method: WriteMethod): WritePosition {
  if (!isDuringRollback(written)) return checkWritePosition(written, method);
  throw new RollbackError(
    "the system was rolled back, perhaps after this write: read the store again",
  );
}
