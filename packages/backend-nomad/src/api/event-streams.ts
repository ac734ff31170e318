/**
 * Nomad's stream of job events. Handles of this process with the same server, credentials and namespace share one connection,
 * because Nomad accepts only 100 from one client address by default.
 */

import type { Job } from "../jobs/job.ts";
import type { ApiClient } from "./api-client.ts";
import { parseResponse } from "./api-error.ts";
import { inSharedContext } from "./shared-context.ts";

export interface JobEvent {
  readonly Type: string;
  readonly Index: number;
  readonly Payload: { readonly Job: Job };
}

/** The events of one line of the stream. A heartbeat has none. */
type Batch = readonly JobEvent[];

/** Recent lines are kept up to this total length, for handles that join with an index from a moment ago. */
const maxBacklogLength = 4_000_000;
/** A handle that falls this many batches behind is disconnected. It then reloads its store. */
const maxQueuedBatches = 10_000;

/** The stream that new subscribers may join, by client identity and namespace. */
const joinable = new Map<string, SharedStream>();

/** One handle's access to the events. */
export class EventSource {
  readonly #client: ApiClient;
  readonly #namespace: string;
  #previous: WeakRef<SharedStream> | undefined;

  constructor(client: ApiClient, namespace: string) {
    this.#client = client;
    this.#namespace = namespace;
  }

  /**
   * Yields batches until the server or the signal ends the stream. They include the events after the index `from`, as far as
   * Nomad still has them, and may include earlier ones.
   */
  subscribe(from: number, signal: AbortSignal): AsyncGenerator<Batch, void> {
    const key = `${this.#client.identity} ${this.#namespace}`;
    let stream = joinable.get(key);
    // A handle never returns to a stream that it has left, because it may have left a connection that is silently dead.
    if (stream === undefined || stream === this.#previous?.deref() || !stream.covers(from)) {
      stream = new SharedStream(key, from);
      stream.connect(this.#client, this.#namespace);
    }
    this.#previous = new WeakRef(stream);
    return stream.subscribe(signal);
  }
}

interface Subscriber {
  readonly queue: Batch[];
  wake(): void;
}

class SharedStream {
  readonly #key: string;
  readonly #subscribers = new Set<Subscriber>();
  readonly #backlog: { readonly batch: Batch; readonly length: number }[] = [];
  #backlogLength = 0;
  /** The backlog has every event after this index that the connection has delivered. */
  #backlogFrom: number;
  #hasResponded = false;
  readonly #disconnect = new AbortController();
  #end: { readonly error?: unknown } | undefined;

  constructor(key: string, from: number) {
    this.#key = key;
    this.#backlogFrom = from;
  }

  covers(from: number): boolean {
    return from >= this.#backlogFrom;
  }

  connect(client: ApiClient, namespace: string): void {
    joinable.set(this.#key, this);
    void inSharedContext(() => this.#read(client, namespace));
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
  }

  #stopJoins(): void {
    if (joinable.get(this.#key) === this) joinable.delete(this.#key);
  }

  async #read(client: ApiClient, namespace: string): Promise<void> {
    const query = { namespace, topic: "Job", index: String(this.#backlogFrom) };
    const lines = client.lines({ path: "event/stream", query }, this.#disconnect.signal);
    try {
      for await (const line of lines) {
        // Nomad writes a plain-text reason when it ends a stream, as it does after a snapshot restore.
        if (this.#hasResponded && !line.startsWith("{")) break;
        const { Events = [] } = parseResponse(line, "none") as { readonly Events?: Batch };
        this.#hasResponded = true;
        this.#publish(Events, line.length);
      }
      this.#end = {};
    } catch (error) {
      this.#end = { error };
    }
    this.#stopJoins();
    for (const subscriber of this.#subscribers) subscriber.wake();
  }

  #publish(batch: Batch, length: number): void {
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
