/** A watch wrapper that publishes each event as it is read, and the end of the watch. */

import type { Watch, WatchEvent } from "../contract/index.ts";
import { watchChannels } from "./channels.ts";
import { aboutEvent, quietly, tracedError } from "./describe.ts";
import type { VerbContext, WatchEndMessage } from "./messages.ts";
import { promised } from "./trace-call.ts";

type Reason = WatchEndMessage["reason"];

/** An async iterator with its optional members. */
type EventIterator = AsyncIterator<WatchEvent, undefined, unknown> &
  Partial<AsyncIterable<WatchEvent> & AsyncDisposable>;

/** What a traced watch needs from the backend that opened it. */
export interface WatchOrigin {
  readonly opened: VerbContext;
  readonly signal: AbortSignal | undefined;
  /** Returns the reason to report when the underlying iteration ends normally. */
  readonly reason: () => Reason;
  /** The backend's unfinished watches. This one is a member from `begin` until it ends. */
  readonly open: Set<WeakRef<TracedWatch>>;
}

/** Unregisters watches that were garbage collected without being closed. */
const abandoned = new FinalizationRegistry<() => void>((untrack) => untrack());

/** Forwards the events of the underlying watch without buffering. */
export class TracedWatch implements Watch {
  readonly #watch: Watch;
  readonly #origin: WatchOrigin;
  readonly #delivered = { added: 0, modified: 0, deleted: 0, bookmark: 0, reset: 0 };
  #bytesOut = 0;
  #isRead = false;
  #isEnded = false;
  #untrack = (): void => {};

  constructor(watch: Watch, origin: WatchOrigin) {
    this.#watch = watch;
    this.#origin = origin;
  }

  /** Starts tracking the end of the watch. Its signal may already have been aborted. */
  begin(): void {
    this.#untrack = track(new WeakRef(this), this.#origin);
    abandoned.register(this, this.#untrack, this);
    if (this.#origin.signal?.aborted === true) this.end("aborted");
  }

  /** Ends a watch that is not being read. One that is being read ends after its buffered events. */
  backendClosed(): void {
    if (!this.#isRead) this.end("backend-closed");
  }

  close(): Promise<void> {
    this.end("closed");
    return promised(() => this.#watch.close());
  }

  [Symbol.asyncDispose](): Promise<void> {
    this.end("closed");
    return promised(async () => this.#watch[Symbol.asyncDispose]());
  }

  [Symbol.asyncIterator](): AsyncIterator<WatchEvent, undefined> {
    this.#isRead = true;
    const inner: EventIterator = this.#watch[Symbol.asyncIterator]();
    const traced: EventIterator = {
      next: (...args) => promised(() => inner.next(...args)).then(this.#onResult, this.#onError),
    };
    const leaving =
      <Args extends unknown[], Result>(leave: (...args: Args) => PromiseLike<Result>) =>
      (...args: Args): Promise<Result> => {
        this.end("closed");
        return promised(async () => leave(...args));
      };
    if (inner.return !== undefined) traced.return = leaving(inner.return.bind(inner));
    if (inner.throw !== undefined) traced.throw = leaving(inner.throw.bind(inner));
    const dispose = inner[Symbol.asyncDispose]?.bind(inner);
    if (dispose !== undefined) traced[Symbol.asyncDispose] = leaving(dispose);
    if (inner[Symbol.asyncIterator] !== undefined)
      traced[Symbol.asyncIterator] = () => traced as AsyncIterator<WatchEvent>;
    return traced;
  }

  /** Publishes the end of the watch. Later calls do nothing. */
  end(reason: Reason, error?: unknown): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    const { opened } = this.#origin;
    this.#untrack();
    abandoned.unregister(this);
    watchChannels.end.publish({
      opened,
      reason,
      delivered: { ...this.#delivered },
      bytesOut: this.#bytesOut,
      ...(reason === "failed" ? { error: tracedError(error) } : {}),
    });
  }

  readonly #onResult = (
    result: IteratorResult<WatchEvent, undefined>,
  ): IteratorResult<WatchEvent, undefined> => {
    quietly(() => {
      if (result.done === true) this.end(this.#origin.reason());
      else this.#publish(result.value);
    });
    return result;
  };

  readonly #onError = (error: unknown): never => {
    this.end("failed", error);
    throw error;
  };

  #publish(event: WatchEvent): void {
    if (this.#isEnded) return; // nothing may follow the end message
    const about = aboutEvent(event);
    this.#delivered[event.type]++;
    this.#bytesOut += about.bytesOut ?? 0;
    watchChannels.event.publish({ opened: this.#origin.opened, type: event.type, ...about });
  }
}

/**
 * Tracks a watch through a weak reference. The signal and the backend outlive the consumer, and
 * must not keep an abandoned watch in memory.
 */
function track(watch: WeakRef<TracedWatch>, { signal, open }: WatchOrigin): () => void {
  const onAbort = (): void => watch.deref()?.end("aborted");
  open.add(watch);
  signal?.addEventListener("abort", onAbort);
  return () => {
    signal?.removeEventListener("abort", onAbort);
    open.delete(watch);
  };
}
