/** Reads a scenario's watch in the background, and waits for it to catch up with the model. */

import { BackendError, type ResourceRef, type StoreBackend, type WatchEvent } from "@engenho/sdk";
import { fail, rejection, show } from "../assertions.ts";
import { WatchRecorder } from "../watch-recorder.ts";
import { blaming } from "../../stores/history/suspects.ts";
import {
  withRecoveryTimeout,
  withResultTimeout,
  LimitError,
} from "../../stores/timing/result-timeout.ts";
import { isSkip, ExcusedTimeout } from "../../stores/skip-signal.ts";
import type { OpenWatch, ReaderGroup, SavedCursor, WatchRequest } from "./open-watch.ts";
import { Random } from "./random.ts";
import { describeReference } from "./references.ts";
import type { WatchHost } from "./watch-host.ts";
import { type ShownRevision, WatchReplica } from "./watch-replica.ts";
import { enforcing, attribute } from "../violations.ts";

/** Only a watch's first events are compared with a `get`, which costs a call each. */
const sampledEvents = 100;

/** An event, and the result of a `get` made right after it. */
interface Received {
  readonly event: WatchEvent;
  readonly shown: Promise<ShownRevision> | undefined;
}

/** One in this many of the first events is followed by a `get`. */
const eventsPerGet = 3;

/** Reads events in the background. `settle` checks them, once no write is in flight. */
export class Reader {
  readonly backend: StoreBackend;
  readonly request: WatchRequest;
  readonly name: string;
  /** The number of change events received, including initial states. */
  received = 0;
  readonly #scenario: WatchHost;
  readonly #group: ReaderGroup;
  readonly #recorder: WatchRecorder;
  readonly #controller: AbortController;
  readonly #replica: WatchReplica;
  readonly #inbox: Received[] = [];
  readonly #first = Promise.withResolvers<WatchEvent["type"] | undefined>();
  #wasProbed = false;
  #wake = (): void => {};
  #hold: PromiseWithResolvers<void> | undefined;
  readonly #reading: Promise<void>;
  #end: { readonly error?: unknown } | undefined;

  constructor(scenario: WatchHost, group: ReaderGroup, opened: OpenWatch) {
    this.backend = opened.backend;
    this.request = opened.request;
    this.name = opened.name;
    this.#scenario = scenario;
    this.#group = group;
    this.#recorder = new WatchRecorder(opened.watch);
    this.#controller = opened.abort;
    this.#replica = new WatchReplica(scenario, group, opened);
    this.#reading = this.#read(opened.stop);
  }

  /** The number of resets received. */
  get resets(): number {
    return this.#replica.resets;
  }

  /** The cursors of its first events. */
  get savedCursors(): readonly SavedCursor[] {
    return this.#replica.savedCursors;
  }

  /** Closes the watch. */
  close(): Promise<void> {
    return this.#recorder.close();
  }

  /** Aborts the watch's signal. */
  abort(): void {
    this.#recorder.abort(this.#controller);
  }

  /** The error that the iteration has rejected with so far, if any. */
  get failure(): unknown {
    return this.#end?.error;
  }

  get isHeld(): boolean {
    return this.#hold !== undefined;
  }

  /** Stalls the reader, or lets it continue. */
  hold(isHeld: boolean): void {
    this.#hold?.resolve();
    this.#hold = isHeld ? Promise.withResolvers() : undefined;
  }

  /** Reads one more event, then stalls again. */
  readOne(): void {
    this.hold(true);
  }

  /** The type of the first event, once it has arrived; undefined if the watch ended without one. */
  async firstEventType(): Promise<WatchEvent["type"] | undefined> {
    await withResultTimeout(this.#first.promise, `${this.name} delivered no event`, 1 / 3);
    return await this.#first.promise;
  }

  /** Waits until the reader has caught up with the model. Fails on a wrong or missing event. */
  async settle(leastResets = 0): Promise<void> {
    await this.#catchUp(leastResets, (event, missing) => {
      const what = `${this.name} did not deliver ${missing} (WATCH-034; ${this.#replica.progress()})`;
      return enforcing("WATCH-034", () => withResultTimeout(event, what, 1 / 3)).catch(
        (limit: unknown) => this.#probe(limit),
      );
    });
  }

  /**
   * Like `settle`, for a handle that may still be reconnecting. It makes no call while it waits.
   */
  async settleAfterOutage(): Promise<void> {
    await this.#catchUp(0, (event, missing) => {
      const what = `after the connection broke, ${this.name} neither rejected nor delivered ${missing}`;
      return withRecoveryTimeout(event, what);
    });
  }

  async #catchUp(
    leastResets: number,
    waitFor: (event: Promise<void>, missing: string) => Promise<void>,
  ): Promise<void> {
    while (!this.isHeld) {
      for (let next = this.#inbox.shift(); next !== undefined; next = this.#inbox.shift()) {
        const { event } = next;
        const shown = await next.shown;
        blaming(event, () => this.#replica.take(event, shown));
      }
      const missing = this.resets < leastResets ? "a reset" : this.#replica.missing();
      if (missing === undefined || this.isHeld) return;
      if (this.#end !== undefined)
        fail(
          `${this.name} ended ${"error" in this.#end ? `with ${show(this.#end.error)}` : "without an error"} before it delivered ${missing}`,
          this.#end.error,
        );
      const { promise, resolve } = Promise.withResolvers<void>();
      this.#wake = resolve;
      await waitFor(promise, missing).catch((error: unknown) => {
        const isLimit = error instanceof LimitError || error instanceof ExcusedTimeout;
        if (!isLimit || !this.#replica.hasSkippedChange) throw error;
        const message = `${this.name} did not deliver ${missing}, although it has delivered later writes`;
        throw attribute(
          new LimitError(message, error instanceof LimitError ? error.limitMs : Infinity),
          "WATCH-034",
        );
      });
    }
  }

  /**
   * On a slow machine a late event proves nothing. Write the resource again: if that event arrives
   * first, one was lost.
   */
  async #probe(limit: unknown): Promise<never> {
    const ref = this.#replica.awaitedResource;
    if (!isSkip(limit) || ref === undefined || this.#wasProbed) throw limit;
    this.#wasProbed = true;
    this.#scenario.record(
      `apply ${describeReference(ref)} again, because ${this.name} has not delivered its last change`,
    );
    const entry = this.#scenario.bodies.fresh(new Random(1), ref);
    if (!(await rejection(this.#scenario.apply(entry)))) await this.settle();
    throw limit;
  }

  /** Waits for the iteration to end, and returns the error that it rejected with, if any. */
  async ended(): Promise<unknown> {
    this.hold(false);
    await enforcing("WATCH-022", () =>
      withResultTimeout(this.#reading, `${this.name}: its iteration did not end (WATCH-022)`),
    );
    return this.#end?.error;
  }

  async #read(stop: OpenWatch["stop"]): Promise<void> {
    if (stop === "start") await (this.#hold = Promise.withResolvers()).promise;
    try {
      for (;;) {
        const next = await this.#recorder.pull();
        if (next.done === true) break;
        const event = next.value;
        this.#first.resolve(event.type);
        const isSampled =
          "resource" in event &&
          this.received++ < sampledEvents &&
          (this.#group.forbidsResets || this.received % eventsPerGet === 1);
        const shown = isSampled ? this.#shown(event.resource.ref) : undefined;
        this.#inbox.push({ event, shown });
        if (event.type === stop) {
          stop = undefined;
          this.#hold = Promise.withResolvers();
        }
        this.#wake();
        await this.#hold?.promise;
      }
      this.#end = {};
    } catch (error) {
      this.#end = { error };
    }
    this.#first.resolve(undefined);
    this.#wake();
  }

  /**
   * The resource's current revision; null if it is missing, undefined if the read fails otherwise.
   */
  async #shown(ref: ResourceRef): Promise<ShownRevision> {
    try {
      return (await this.backend.get(ref, this.#scenario.bodies.fullestFormat(ref.kind))).revision;
    } catch (error) {
      return BackendError.is(error, "not_found") ? null : undefined;
    }
  }
}
