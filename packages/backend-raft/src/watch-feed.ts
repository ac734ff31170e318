/** An etcd watch that tracks its progress and detects a stalled member. */

import { BackendError, type Clock } from "@engenho/sdk";
import { reportProgress } from "@engenho/sdk/internal";
import type { EtcdClient } from "./etcd/etcd-client.ts";
import { endedWatch, etcdError, isStaleToken } from "./etcd/etcd-error.ts";
import type { WatchResponse } from "./etcd/messages.ts";
import { SENDING_BYTES } from "./etcd/transfer.ts";
import type { KeyRange } from "./layout.ts";

/** The interval between liveness checks of a silent stream. */
const SILENT_MS = 500;
/** After this many checks without a response, the member counts as stalled or partitioned. */
const MAX_UNANSWERED = 5;
/**
 * The lower limit while nothing was written since the watch started, when etcd may be unable to
 * report progress.
 */
const MAX_UNANSWERED_WHILE_IDLE = 3;
/** The interval between progress requests starts short and doubles up to the maximum. */
const FIRST_PAUSE_MS = 5;
const LONGEST_PAUSE_MS = 200;

type Stream = Awaited<ReturnType<EtcdClient["watch"]>>;

/** An established watch. */
interface Followed {
  readonly responses: AsyncGenerator<WatchResponse, void>;
  readonly revision: bigint | undefined;
}

/** The parameters of a new watch. */
interface WatchStart {
  readonly endpoint: string;
  readonly signal: AbortSignal;
  readonly from: bigint;
  /** Whether the watch starts at a revision that may not exist yet. */
  readonly startsInFuture: boolean;
}

/** Runs one watch at a time. */
export class WatchFeed {
  readonly #client: EtcdClient;
  readonly #clock: Clock;
  #stream: Stream | undefined;
  #endpoint: string | undefined;
  #reached = 0n;
  /** The highest revision that a caller is waiting for. */
  #wanted = 0n;
  /** The revision after which the last watch received nothing. */
  #quietAt: bigint | undefined;
  #progressTimer: object | number | undefined;

  constructor(client: EtcdClient) {
    this.#client = client;
    this.#clock = client.clock;
  }

  /** The endpoint of the watched member, or undefined if there is no watch. */
  get endpoint(): string | undefined {
    return this.#stream === undefined ? undefined : this.#endpoint;
  }

  /** The revision up to which all events have been delivered. */
  get reached(): bigint {
    return this.#reached;
  }

  /** Records that all events up to this revision have been delivered. */
  reach(revision: bigint): void {
    this.#reached = revision;
    if (this.#wanted <= revision) this.#stopRequestingProgress();
  }

  /** Resets to a lower revision, after etcd was restored to an older state. */
  startOver(revision: bigint): void {
    this.#wanted = revision;
    this.reach(revision);
  }

  /**
   * Starts watching the keys after revision `from`. The returned generator yields the responses,
   * throws a `BackendError` if the stream fails, and ends normally on abort. `revision` is the
   * member's revision at the start, if it reported one.
   *
   * etcd ignores progress requests for a watch that starts at a future revision, so on an idle
   * cluster a healthy member would look stalled. Such a watch ends without an error after a while,
   * and the next one starts at `from` itself. That one gets progress notifications, but takes up to
   * 100 ms longer to start.
   */
  async follow(range: KeyRange, from: bigint, signal: AbortSignal): Promise<Followed> {
    this.reach(from);
    const { endpoint } = this.#client;
    try {
      const stream = await this.#client.watch();
      stream.on("error", () => {}); // the reader of the stream gets the error
      const startsInFuture = from !== this.#quietAt;
      const responses = this.#responses(stream, { endpoint, signal, from, startsInFuture });
      stream.write({ create: { ...range, startRevision: startsInFuture ? from + 1n : from } });
      const first = await responses.next();
      if (first.done !== true) await this.#checkBegun(first.value, responses);
      // The caller may have aborted while the watch was starting.
      if (!signal.aborted) this.#stream = stream;
      this.#endpoint = endpoint;
      if (this.#wanted > this.#reached) this.#requestProgress(FIRST_PAUSE_MS);
      return { responses, revision: first.value?.header?.revision };
    } catch (error) {
      this.#client.failOver(endpoint);
      throw etcdError(error);
    }
  }

  /**
   * Registers that a caller waits for this revision. Requests progress, at once if the revision may
   * bring no event to this watch, and otherwise after a delay.
   */
  want(revision: bigint, { brings }: { readonly brings: "an event" | "perhaps nothing" }): void {
    if (revision <= this.#reached) return;
    if (revision > this.#wanted) this.#wanted = revision;
    if (this.#stream === undefined) return; // the next watch requests progress when it starts
    if (brings === "perhaps nothing") this.#requestProgress(FIRST_PAUSE_MS);
    else
      this.#progressTimer ??= this.#clock.setTimeout(
        () => this.#requestProgress(FIRST_PAUSE_MS),
        LONGEST_PAUSE_MS,
      );
  }

  /** Cancels the watch. Its reader gets an error. */
  end(): void {
    this.#stream?.cancel();
  }

  /** Requests progress repeatedly until the wanted revision is reached. */
  #requestProgress(pause: number): void {
    this.#stopRequestingProgress();
    const stream = this.#stream;
    if (stream === undefined || this.#wanted <= this.#reached) return;
    stream.write({ progress: {} });
    const next = Math.min(2 * pause, LONGEST_PAUSE_MS);
    this.#progressTimer = this.#clock.setTimeout(() => this.#requestProgress(next), pause);
  }

  #stopRequestingProgress(): void {
    this.#clock.clearTimeout(this.#progressTimer);
    this.#progressTimer = undefined;
  }

  /**
   * etcd reports a rejected watch as both created and cancelled, and then leaves the stream open
   * and silent.
   */
  async #checkBegun(
    { created, canceled, cancelReason }: WatchResponse,
    responses: AsyncGenerator<WatchResponse, void>,
  ): Promise<void> {
    if (created && !canceled) return;
    await responses.return();
    if (isStaleToken(cancelReason)) this.#client.forgetToken();
    throw endedWatch(cancelReason);
  }

  async *#responses(
    stream: Stream,
    { endpoint, signal, from, startsInFuture }: WatchStart,
  ): AsyncGenerator<WatchResponse, void> {
    // Count checks instead of measuring time, so that a pause of this process does not look like a
    // silent member.
    let unanswered = 0;
    let isUnanswerable = startsInFuture;
    let guard: object | number;
    let bytes = this.#client.streamedBytes(endpoint);
    const checkLiveness = (): void => {
      guard = this.#clock.setTimeout(checkLiveness, SILENT_MS);
      const before = bytes;
      bytes = this.#client.streamedBytes(endpoint);
      // Do not cancel during a large response: a new watch would receive it from the start and time
      // out again.
      if (bytes - before >= SENDING_BYTES) return reportProgress(signal);
      if (++unanswered > MAX_UNANSWERED) stream.cancel();
      else if (stream !== this.#stream) return;
      else if (isUnanswerable && unanswered > MAX_UNANSWERED_WHILE_IDLE) {
        this.#quietAt = from;
        stream.cancel();
      } else if (unanswered > 1) stream.write({ progress: {} });
    };
    guard = this.#clock.setTimeout(checkLiveness, SILENT_MS);
    // Clean up from the abort listener, because the consumer may never have started this generator.
    const end = (): void => {
      signal.removeEventListener("abort", end);
      this.#clock.clearTimeout(guard);
      if (this.#stream === stream) {
        this.#stopRequestingProgress();
        this.#stream = undefined;
      }
      stream.cancel();
    };
    signal.addEventListener("abort", end);
    if (signal.aborted) end();
    try {
      for await (const response of stream as AsyncIterable<WatchResponse>) {
        unanswered = 0;
        if ((response.header?.revision ?? 0n) > from) isUnanswerable = false;
        yield response;
      }
      throw new BackendError("unavailable", "etcd closed the watch stream");
    } catch (error) {
      if (isUnanswerable && this.#quietAt === from) return;
      this.#client.failOver(endpoint);
      if (!signal.aborted) throw etcdError(error);
    } finally {
      end();
    }
  }
}
