/** Keeps a watch on one kind of the store open, and finds out when its reader has caught up. */

import { setImmediate as nextTurn } from "node:timers/promises";
import {
  BackendError,
  type Cursor,
  type StoreBackend,
  type Watch,
  type WatchEvent,
  type WatchOptions,
} from "@engenho/sdk";
import { inBackground, onlyVisible, SharedCall } from "@engenho/sdk/internal";

/** The delay before a failed watch is reopened, unless a request needs it sooner. */
const retryMs = 1_000;

const watchOptions = inBackground({ bufferLimit: 65_536, skipDamaged: true });

export interface FeedReader {
  /** Every watch starts with a `reset`, so the reader need not know when one was reopened. */
  readonly read: (event: WatchEvent) => Promise<void>;
  /** The reader has seen every change of the kind up to this position of the store. */
  readonly reach: (position: string) => void;
}

export class KindFeed {
  readonly #store: StoreBackend;
  readonly #kind: string;
  readonly #reader: FeedReader;
  readonly #catchUp = new SharedCall(
    () => this.#catchUpOnce(),
    (error) => BackendError.is(error) && error.retryable,
  );
  /**
   * Settles with the first bookmark of the current watch. Undefined after that watch has failed.
   */
  #loaded: PromiseWithResolvers<void> | undefined;
  #watch: Watch | undefined;
  /** A recent point that the reader has reached. */
  #cursor: Cursor | undefined;
  #resets = 0;
  /** The number of changes that the reader has finished, not counting replays. */
  #changesRead = 0;
  /** Whether the reader is in the middle of an event or of a replay. */
  #isBusy = false;
  #isReplaying = true;
  #onIdle: (() => void) | undefined;
  #retry: NodeJS.Timeout | undefined;
  /** Whether the store has refused to show the whole kind, so that the feed may lack a part. */
  #isPartial = false;
  #isClosed = false;

  constructor(store: StoreBackend, kind: string, reader: FeedReader) {
    this.#store = store;
    this.#kind = kind;
    this.#reader = reader;
  }

  /** Resolves when the reader has the kind's state. @throws BackendError */
  ready(): Promise<void> {
    if (this.#loaded !== undefined) return this.#loaded.promise;
    if (this.#isClosed) return Promise.reject(closedError());
    clearTimeout(this.#retry);
    const loaded = Promise.withResolvers<void>();
    this.#loaded = loaded;
    void this.#follow(loaded);
    return loaded.promise;
  }

  /**
   * Resolves when the reader has every change that a read of the store would show now.
   * @throws BackendError
   */
  catchUp(): Promise<void> {
    return this.#catchUp.result();
  }

  /**
   * @param namespace Undefined for all.
   * @throws BackendError `permission_denied` if the feed lacks objects there that may exist.
   */
  async checkVisible(namespace: string | undefined): Promise<void> {
    if (!this.#isPartial) return;
    const watch = await this.#store.watch(this.#kind, namespace, "json", watchOptions);
    await watch.close();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#retry);
    this.#loaded?.reject(closedError());
    await this.#watch?.close();
  }

  /** Watches the whole kind, or else the part of it that the store's user may see. */
  async #open(options: WatchOptions): Promise<Watch> {
    if (this.#isPartial)
      return this.#store.watch(this.#kind, undefined, "json", onlyVisible(options));
    try {
      return await this.#store.watch(this.#kind, undefined, "json", options);
    } catch (error) {
      if (!BackendError.is(error, "permission_denied")) throw error;
      this.#isPartial = true;
      return this.#open(options);
    }
  }

  async #catchUpOnce(): Promise<void> {
    await this.ready();
    const resets = this.#resets;
    const changesRead = this.#changesRead;
    const { position, missed } = await this.#synchronize();
    // A reader that does I/O for each change may never be idle.
    const hasReadMissed = (): boolean =>
      resets === this.#resets && this.#changesRead >= changesRead + missed;
    // The open watch has those changes by now, and hands them over without I/O. So a reader that is
    // idle after a turn of the event loop has read them all.
    await nextTurn();
    while (this.#isBusy && !hasReadMissed()) {
      await new Promise<void>((resolve) => (this.#onIdle = resolve));
      await nextTurn();
    }
    await this.ready();
    // After a reset, the position may belong to a history that the store has lost.
    if (position !== undefined && resets === this.#resets) this.#reader.reach(position);
  }

  /**
   * Makes the store catch up, and returns its position and how many changes followed the cursor.
   * Opening a second watch does that for just the parts of a mix that hold the kind, and unlike a
   * list it sorts nothing.
   */
  async #synchronize(): Promise<{ position: string | undefined; missed: number }> {
    const isCountable = this.#store.capabilities.resume && !this.#isReplaying;
    const options = { ...watchOptions, ...(this.#cursor !== undefined && { since: this.#cursor }) };
    const watch = await this.#open(options);
    let missed = isCountable ? 0 : Number.POSITIVE_INFINITY;
    for await (const event of watch) {
      // Such a store would replay the whole kind for every request.
      if (!this.#store.capabilities.resume) return { position: undefined, missed };
      if (event.type === "bookmark") {
        this.#cursor = event.cursor;
        return { position: event.position, missed };
      }
      missed = event.type === "reset" ? Number.POSITIVE_INFINITY : missed + 1;
    }
    throw new BackendError("closed", "the store is closed");
  }

  async #follow(loaded: PromiseWithResolvers<void>): Promise<void> {
    try {
      this.#watch = await this.#open(watchOptions);
      if (this.#isClosed) await this.#watch.close();
      await this.#consume(this.#watch, loaded);
      throw new BackendError("closed", "the store is closed");
    } catch (error) {
      loaded.reject(error);
      this.#loaded = undefined;
      this.#becomeIdle();
      if (this.#isClosed || BackendError.is(error, "closed")) return;
      // Clients' watches need the feed even if no request comes.
      this.#retry = setTimeout(() => void this.ready().catch(() => {}), retryMs).unref();
    }
  }

  async #consume(watch: Watch, loaded: PromiseWithResolvers<void>): Promise<void> {
    this.#isReplaying = true;
    this.#resets++;
    await this.#reader.read({ type: "reset", reason: "the watch was opened" });
    for await (const event of watch) {
      this.#isBusy = true;
      if (event.type === "reset") {
        this.#resets++;
        this.#isReplaying = true;
      }
      await this.#reader.read(event);
      if (event.type === "bookmark") {
        this.#isReplaying = false;
        loaded.resolve();
      }
      if (this.#isReplaying || event.type === "reset") continue;
      this.#cursor = event.cursor;
      if (event.type !== "bookmark") this.#changesRead++;
      this.#becomeIdle();
    }
  }

  #becomeIdle(): void {
    this.#isBusy = false;
    this.#onIdle?.();
    this.#onIdle = undefined;
  }
}

function closedError(): BackendError {
  return new BackendError("closed", "the API is closed");
}
