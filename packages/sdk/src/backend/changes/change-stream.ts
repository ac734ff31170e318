/** Keeps the cache in step with a driver's change stream, through disconnects and gaps. */

import { BackendError } from "../../contract/index.ts";
import { boundedCall } from "../async/bounded-call.ts";
import type { Clock } from "../async/clock.ts";
import { SharedCall } from "../async/shared-call.ts";
import { pause } from "../async/sleep.ts";
import { settledWithin, Timeout } from "../async/timeout.ts";
import type { StoreContent } from "../cache/read-store.ts";
import type { Driver } from "../driver.ts";
import { StoreFailedError } from "../driver-errors.ts";
import type { FeedEvent, Position } from "../feed-event.ts";
import type { Lifecycle } from "../lifecycle.ts";
import type { StoreState } from "../store-state.ts";
import { Connection, type Gap } from "./connection.ts";
import type { WritePosition } from "./event-order.ts";
import { isUnreachable, readHead } from "./head.ts";
import { Outage, StreamTimeout } from "./outage.ts";
import { PositionWaiters } from "./position-waiters.ts";
import { StagedLoad } from "./staged-load.ts";

/** A driver that has a change stream. */
export type FollowedDriver = Driver & Required<Pick<Driver, "changes">>;

export function isFollowed(driver: Driver): driver is FollowedDriver {
  return driver.changes !== undefined;
}

/** The dependencies of a ChangeStream. */
export interface ChangeStreamParts {
  readonly driver: FollowedDriver;
  readonly state: StoreState;
  readonly lifecycle: Lifecycle;
  readonly clock: Clock;
  /** The `feedTimeoutMs` option. */
  readonly timeoutMs: number;
}

/** A reload may take this many times as long as the last load, and at least `timeoutMs`. */
const loadTimeoutFactor = 10;

/** A connection that lasts this many milliseconds resets the reconnect back-off. */
const stableMs = 100;

/**
 * The only writer of the cache when the driver has `changes`. Readers see changes in stream order,
 * so an older change from another client can never overwrite a newer write.
 */
export class ChangeStream {
  readonly #driver: FollowedDriver;
  readonly #state: StoreState;
  readonly #lifecycle: Lifecycle;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  #loadTimeoutMs: number;
  readonly #waiters: PositionWaiters;
  readonly #outage: Outage;
  readonly #head: SharedCall<Position>;
  /** Runs while a caller is waiting and the stream is not advancing. */
  readonly #stall: Timeout;
  readonly #ending = new AbortController();
  #connection: Connection;
  #isLoading = false;
  /** A load that readers cannot see yet. Stream events go to it instead of the cache. */
  #staged: StagedLoad | undefined;
  /** The request for a staged load's fence, while it is in flight. It never rejects. */
  #fenceRequest: Promise<void> | undefined;
  /** Settles when the first load is published or fails. Undefined afterwards. */
  #opening: PromiseWithResolvers<void> | undefined;
  /** Connection attempts since the stream last advanced or a connection was stable. */
  #attempts = 0;
  #running: Promise<void> = Promise.resolve();
  /** Earlier connections that the driver has not released yet. */
  readonly #freeing = new Set<Promise<void>>();

  /** Loads the store and starts the stream. Resolves when the cache holds a consistent state. */
  static async open(parts: ChangeStreamParts): Promise<ChangeStream> {
    const { driver, state, lifecycle, clock } = parts;
    const began = clock.now();
    const load = new StagedLoad(await state.read(driver));
    lifecycle.checkAvailable();
    const stream = new ChangeStream(parts, load.position, clock.now() - began);
    try {
      await stream.#start(load);
      return stream;
    } catch (error) {
      await settledWithin(clock, stream.close(), parts.timeoutMs);
      throw error;
    }
  }

  private constructor(parts: ChangeStreamParts, position: Position, loadMs: number) {
    const { driver, state, lifecycle, clock, timeoutMs } = parts;
    this.#driver = driver;
    this.#state = state;
    this.#lifecycle = lifecycle;
    this.#clock = clock;
    this.#connection = new Connection(clock);
    this.#timeoutMs = timeoutMs;
    this.#loadTimeoutMs = this.#loadTimeoutAfter(loadMs);
    this.#waiters = new PositionWaiters(position);
    this.#head = new SharedCall(() => this.#readHead(), isUnreachable);
    this.#stall = new Timeout(clock, timeoutMs, () => this.#stalled());
    const giveUp = (error: BackendError): void => this.#giveUp(error);
    this.#outage = new Outage({ lifecycle, clock, timeoutMs, giveUp });
    lifecycle.whenFailed((failure) => this.#end(failure));
  }

  /** For diagnostics: whether the stream is connected, and the position that readers see. */
  get status(): { readonly following: boolean; readonly position: string } {
    return { following: this.#outage.isFollowing, position: String(this.#waiters.reached) };
  }

  /** Returns a position that includes every write acknowledged before this call. */
  head(): Promise<Position> {
    return this.#head.result();
  }

  /**
   * Resolves when readers see everything up to a position. Rejects with outcome `unknown` in an
   * outage, and with the signal's reason if it is aborted.
   */
  async waitFor(position: Position, signal?: AbortSignal): Promise<void> {
    if (position <= this.#waiters.reached) return;
    this.#ending.signal.throwIfAborted();
    if (this.#outage.error !== undefined) throw this.#outage.error;
    const reached = this.#waiters.wait(position, signal);
    if (this.#waiters.size > 0) this.#stall.begin();
    try {
      await reached;
    } finally {
      if (this.#waiters.size === 0) this.#stall.end();
    }
  }

  /**
   * Resolves when readers see a completed write. If it directly follows the position that they
   * already see, `applyToCache` shows it at once, and its event is later ignored as a repeat.
   */
  async waitForWrite(
    { position, previous }: WritePosition,
    applyToCache: () => void,
  ): Promise<void> {
    // During a reload, positions may belong to a different history than the cache does.
    const isReloading = this.#isLoading || this.#staged !== undefined;
    const isNext = previous === this.#waiters.reached && !isReloading;
    if (!isNext || this.#ending.signal.aborted) return this.waitFor(position);
    this.#state.moveTo(position);
    applyToCache();
    this.#waiters.reach(position);
  }

  /** Calls a driver method, and cancels it after the time limit or when the stream is closed. */
  query<T>(
    name: string,
    call: (signal: AbortSignal) => Promise<T>,
    timeoutMs: number = this.#timeoutMs,
  ): Promise<T> {
    return boundedCall(call, { name, clock: this.#clock, timeoutMs, until: this.#ending.signal });
  }

  /** Stops the stream and rejects all waiters. Resolves when the driver has released its connections. */
  async close(): Promise<void> {
    this.#end(
      new BackendError("closed", "the backend was closed before the change was seen", {
        outcome: "unknown",
      }),
    );
    await this.#running;
    await Promise.all(this.#freeing);
  }

  /** The position of the last event that was applied, whether or not readers can see it. */
  get #received(): Position {
    return this.#staged?.position ?? this.#waiters.reached;
  }

  async #start(load: StagedLoad): Promise<void> {
    await this.#connection.open(this.#driver, load.position);
    this.#ending.signal.throwIfAborted();
    const opening = Promise.withResolvers<void>();
    this.#opening = opening;
    this.#staged = load;
    this.#outage.following();
    this.#publishIfReady();
    this.#running = this.#run();
    await opening.promise;
  }

  async #run(): Promise<void> {
    for (let isConnected = true; ; isConnected = false) {
      const began = this.#clock.now();
      const wasStaged = this.#staged !== undefined;
      try {
        if (!isConnected) await this.#connect();
        await this.#follow(this.#connection);
      } catch (error) {
        if (!this.#ending.signal.aborted) this.#lost(error);
      }
      this.#free(this.#connection);
      if (this.#clock.now() - began >= stableMs) this.#attempts = 0;
      // A fresh reload needs the stream to become visible, so reconnect without a pause.
      if (wasStaged || this.#staged === undefined) {
        await pause(this.#clock, backOffMs(this.#attempts++), this.#ending.signal);
      }
      if (this.#ending.signal.aborted) return;
    }
  }

  async #connect(): Promise<void> {
    this.#connection = new Connection(this.#clock);
    this.#outage.connecting();
    await this.#connection.open(this.#driver, this.#received);
    this.#outage.following();
  }

  /** Consumes one connection until it ends. If it ends in a gap, reloads the store. */
  async #follow(connection: Connection): Promise<void> {
    // Request the fence only now, because some drivers need a running stream to answer `sync`.
    if (this.#staged?.hasFence === false) {
      this.#fenceRequest ??= this.#requestFence(this.#staged).finally(() => {
        this.#fenceRequest = undefined;
      });
    }
    const gap = await connection.follow(
      (event) => this.#apply(event),
      (reason) => this.#outage.reloading(reason),
    );
    if (gap === undefined) this.#outage.ended();
    else await this.#reload(gap, connection);
  }

  #apply({ position, changes }: FeedEvent & { type: "changes" }): void {
    if (position <= this.#received) return;
    if (this.#staged !== undefined) {
      this.#staged.apply(position, changes);
      if (this.#staged.hasFence) this.#progressed();
      this.#publishIfReady();
      return;
    }
    this.#state.moveTo(position);
    for (const change of changes) {
      if (change.type === "put") this.#state.found(change.entry);
      else if (change.type === "remove") this.#state.removed(change.ref);
      else if (change.type === "damage") this.#state.damage.add(change.damaged);
      else this.#state.damage.removeAt(change.where);
    }
    this.#advance(position);
  }

  /** Reloads after a gap. The stream continues from the loaded position, even if that is lower. */
  async #reload(gap: Gap, connection: Connection): Promise<void> {
    const abandoned = this.#staged;
    this.#isLoading = true;
    try {
      // Without `sync`, the fence request is itself a load, and two loads must not overlap.
      await this.#fenceRequest;
      const load = new StagedLoad(await this.#load(connection), gap.reason);
      load.isOtherHistory =
        gap.isOtherHistory === true ||
        abandoned?.isOtherHistory === true ||
        load.position < this.#received;
      // Without `sync`, the fence comes from a second load. Some drivers restart their stream with a
      // gap on every load, so after one such attempt the load is published as it is.
      if (abandoned !== undefined && this.#driver.sync === undefined) load.setFence(load.position);
      this.#staged = load;
      this.#publishIfReady();
    } finally {
      this.#isLoading = false;
    }
  }

  async #load(connection: Connection): Promise<StoreContent> {
    const timeout = new Timeout(this.#clock, this.#loadTimeoutMs, () => {
      const reason = `driver.load did not finish within ${this.#loadTimeoutMs} ms`;
      connection.abort(new BackendError("timeout", reason, { timeLimit: "feedTimeoutMs" }));
      // The store may have grown. With a fixed limit, every attempt would then time out.
      this.#loadTimeoutMs *= 2;
    });
    const began = this.#clock.now();
    timeout.begin();
    try {
      const content = await connection.step(this.#state.read(this.#driver, connection.signal));
      this.#loadTimeoutMs = this.#loadTimeoutAfter(this.#clock.now() - began);
      return content;
    } finally {
      timeout.end();
    }
  }

  #loadTimeoutAfter(loadMs: number): number {
    return Math.max(this.#timeoutMs, loadTimeoutFactor * loadMs);
  }

  #readHead(): Promise<Position> {
    const read = (signal: AbortSignal): Promise<Position> => readHead(this.#driver, signal);
    return this.#driver.sync === undefined
      ? this.query("load", read, this.#loadTimeoutMs)
      : this.query("sync", read);
  }

  /** Finds the position that a staged load must reach. A failure counts as a lost connection. */
  async #requestFence(load: StagedLoad): Promise<void> {
    try {
      const fence = await this.head();
      if (this.#isLoading) return;
      load.setFence(fence);
      if (this.#opening !== undefined) this.#stall.restart();
      this.#publishIfReady();
    } catch (error) {
      if (this.#opening !== undefined) this.#opening.reject(error);
      else if (!this.#isLoading) this.#connection.abort(error);
    }
  }

  /** Replaces the cache with the staged load once it is consistent. */
  #publishIfReady(): void {
    const load = this.#staged;
    if (load === undefined || !load.isReady || this.#ending.signal.aborted) return;
    this.#staged = undefined;
    this.#state.replace(load.content);
    if (this.#opening !== undefined) {
      this.#opening.resolve();
      this.#opening = undefined;
      this.#stall.end();
      this.#waiters.reach(load.position);
      if (load.gapReason !== undefined) this.#outage.proven();
      return;
    }
    // Reset watches even if the state looks the same: resources may have come and gone in the gap.
    const reason = load.gapReason ?? "the store was reloaded";
    this.#state.broadcaster.reset(reason);
    if (load.isOtherHistory) {
      const lost = `${reason}: the system was rolled back and is now at position ${load.position}`;
      this.#waiters.reject(new BackendError("unavailable", lost, { outcome: "unknown" }));
    }
    this.#advance(load.position);
  }

  /** Records that readers now see this position. */
  #advance(position: Position): void {
    this.#waiters.reach(position);
    this.#outage.proven();
    this.#progressed();
  }

  #progressed(): void {
    this.#attempts = 0;
    if (this.#waiters.size > 0 || this.#opening !== undefined) this.#stall.restart();
  }

  #lost(error: unknown): void {
    const cause = error instanceof Error ? error : new Error(String(error));
    if (cause instanceof StoreFailedError) this.#lifecycle.fail(cause);
    else this.#outage.lost(cause);
  }

  /** A caller has waited `timeoutMs` and the stream has not advanced. The connection may be half-open. */
  #stalled(): void {
    const problem = `no event after position ${this.#received} arrived within ${this.#timeoutMs} ms, although a later position exists`;
    this.#outage.stalled(new StreamTimeout(problem));
  }

  /** Fails all watches and waiters at the start of an outage, and drops the connection. */
  #giveUp(error: BackendError): void {
    this.#state.broadcaster.end(this.#lifecycle.watchFailure());
    this.#waiters.reject(error);
    this.#opening?.reject(error);
    // A load has its own time limit.
    if (!this.#isLoading) this.#connection.abort(error.cause);
  }

  #free(connection: Connection): void {
    connection.abort(this.#ending.signal.reason ?? new Error("the connection has ended"));
    const freed = connection.freed().finally(() => this.#freeing.delete(freed));
    this.#freeing.add(freed);
  }

  #end(error: BackendError): void {
    if (this.#ending.signal.aborted) return;
    this.#ending.abort(error);
    this.#connection.abort(error);
    this.#outage.close();
    this.#stall.end();
    this.#waiters.reject(error);
    this.#opening?.reject(error);
  }
}

/** The delay before a reconnect, in milliseconds: 0 at first, then 20, 40 and so on up to 2,000. */
function backOffMs(attempts: number): number {
  return attempts === 0 ? 0 : Math.min(10 * 2 ** attempts, 2_000);
}
