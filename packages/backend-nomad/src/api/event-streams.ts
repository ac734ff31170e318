/**
 * Nomad's stream of job events. Handles of this process with the same server, credentials and
 * namespace share one connection, because Nomad accepts only 100 from one client address by
 * default.
 */

import type { ApiClient } from "./api-client.ts";
import { inSharedContext } from "./shared-context.ts";
import { type Batch, Subscription } from "./subscription.ts";

/**
 * Recent lines are kept up to this total length, for handles that join with an index from a moment
 * ago.
 */
const maxBacklogLength = 4_000_000;
/** A handle that falls this many batches behind is disconnected. It then reloads its store. */
const maxQueuedBatches = 10_000;

/** The stream that new subscribers may join, by client identity and namespace. */
const joinable = new Map<string, SharedStream>();

/** One handle's access to the events. */
export class EventSource {
  readonly #client: ApiClient;
  readonly #namespace: string;
  #stream: SharedStream | undefined;

  constructor(client: ApiClient, namespace: string) {
    this.#client = client;
    this.#namespace = namespace;
  }

  /** The subscription that this handle reads, or has read last. */
  get subscription(): Subscription | undefined {
    return this.#stream?.subscription;
  }

  /**
   * Yields batches until the server or the signal ends the stream. They include the events after
   * the index `from`, as far as Nomad still has them, and may include earlier ones.
   */
  subscribe(from: number, signal: AbortSignal): AsyncGenerator<Batch, void> {
    const key = `${this.#client.identity} ${this.#namespace}`;
    let stream = joinable.get(key);
    // A handle never returns to a stream that it has left, because it may have left a connection
    // that is silently dead.
    if (stream === undefined || stream === this.#stream || !stream.covers(from)) {
      stream = new SharedStream(key, from, this.#client, this.#namespace);
      stream.connect();
    }
    this.#stream = stream;
    return stream.subscribe(signal);
  }
}

interface Subscriber {
  readonly queue: Batch[];
  wake(): void;
}

class SharedStream {
  readonly subscription: Subscription;
  readonly #key: string;
  readonly #subscribers = new Set<Subscriber>();
  readonly #backlog: { readonly batch: Batch; readonly length: number }[] = [];
  #backlogLength = 0;
  /** The backlog has every event after this index that the connection has delivered. */
  #backlogFrom: number;
  #hasResponded = false;
  readonly #disconnect = new AbortController();
  #end: { readonly error?: unknown } | undefined;

  constructor(key: string, from: number, client: ApiClient, namespace: string) {
    this.subscription = new Subscription(client, namespace, from, (batch, length) =>
      this.#publish(batch, length),
    );
    this.#key = key;
    this.#backlogFrom = from;
  }

  covers(from: number): boolean {
    return from >= this.#backlogFrom;
  }

  connect(): void {
    joinable.set(this.#key, this);
    void inSharedContext(() => this.#read());
  }

  async *subscribe(signal: AbortSignal): AsyncGenerator<Batch, void> {
    const queue = this.#backlog.map(({ batch }) => batch);
    // Nomad greets a new connection with a heartbeat, and a handle that joins later needs one too.
    if (this.#hasResponded) queue.unshift([]);
    const subscriber: Subscriber = { queue, wake() {} };
    const leave = (): void => this.#leave(subscriber);
    this.#subscribers.add(subscriber);
    signal.addEventListener("abort", leave);
    try {
      while (!signal.aborted && this.#subscribers.has(subscriber)) {
        const batch = queue.shift();
        if (batch !== undefined) yield batch;
        else if (this.#end?.error !== undefined) throw this.#end.error;
        else if (this.#end !== undefined) return;
        else await new Promise<void>((resolve) => (subscriber.wake = resolve));
      }
    } finally {
      signal.removeEventListener("abort", leave);
      leave();
    }
  }

  #leave(subscriber: Subscriber): void {
    this.#subscribers.delete(subscriber);
    subscriber.wake();
    if (this.#subscribers.size > 0) return;
    this.#stopJoins();
    this.#disconnect.abort();
    // The handles that have left still refer to this stream.
    this.#backlog.length = 0;
    this.#backlogLength = 0;
  }

  #stopJoins(): void {
    if (joinable.get(this.#key) === this) joinable.delete(this.#key);
  }

  async #read(): Promise<void> {
    try {
      await this.subscription.run(this.#disconnect.signal);
      this.#end = {};
    } catch (error) {
      this.#end = { error };
    }
    this.#stopJoins();
    for (const subscriber of this.#subscribers) subscriber.wake();
  }

  #publish(batch: Batch, length: number): void {
    this.#hasResponded = true;
    for (const subscriber of this.#subscribers) {
      if (subscriber.queue.push(batch) > maxQueuedBatches) this.#leave(subscriber);
      subscriber.wake();
    }
    if (batch.length === 0) return;
    this.#backlog.push({ batch, length });
    this.#backlogLength += length;
    while (this.#backlogLength > maxBacklogLength) {
      const oldest = this.#backlog.shift();
      this.#backlogLength -= oldest?.length ?? 0;
      this.#backlogFrom = Math.max(this.#backlogFrom, oldest?.batch.at(-1)?.Index ?? 0);
    }
  }
}
