/** A driver whose stream delivers only what a test sends, on a clock that the test moves. */

import {
  createBackend,
  type Driver,
  type FeedEvent,
  type LoadedStore,
  type Position,
  type Revision,
  type StoreBackend,
  type StoredEntry,
  type Written,
} from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { body, closeInTime, closeTimeoutMs, ref, settle } from "../support.ts";

export const feedTimeoutMs = 10_000;

export const compaction: FeedEvent = { type: "gap", reason: "compacted" };
export const rollback: FeedEvent = { type: "gap", reason: "restored", isOtherHistory: true };

/** An error fails the stream. */
type Step = FeedEvent | Error | "end";

/** Writes only take a position. The test decides whether a load or the stream shows them. */
export class ScriptedDriver implements Driver {
  readonly clock: ManualClock = new ManualClock();
  readonly failure: AbortController = new AbortController();
  readonly failureSignal: AbortSignal = this.failure.signal;
  head: Position = 0n;
  entries: readonly StoredEntry[] = [];
  isConsistent = true;
  loads = 0;
  connections = 0;
  /** Runs between the work of a load and its reply. */
  onLoad: () => Promise<void> | void = () => {};
  onConnect: () => Promise<void> | void = () => {};
  sync?: () => Promise<Position> = async () => this.head;
  #deliver: (step: Step) => void = () => {};

  async load(): Promise<LoadedStore> {
    this.loads++;
    const loaded = { position: this.head, entries: this.entries, consistent: this.isConsistent };
    await this.onLoad();
    return loaded;
  }

  async put(): Promise<Written> {
    return { position: ++this.head, revision };
  }

  async remove(): Promise<Written> {
    return { position: ++this.head };
  }

  async replaceAll(): Promise<Written> {
    return { position: ++this.head };
  }

  async changes(_from: Position, signal: AbortSignal): Promise<AsyncIterable<FeedEvent>> {
    this.connections++;
    await this.onConnect();
    return this.#follow(signal);
  }

  async close(): Promise<void> {}

  /** Hands a step to the latest stream, and lets the SDK act on it. */
  async send(step: Step): Promise<void> {
    await settle();
    this.#deliver(step);
    await settle();
  }

  delay(ms: number): Promise<void> {
    return new Promise((resolve) => void this.clock.setTimeout(resolve, ms));
  }

  async *#follow(signal: AbortSignal): AsyncGenerator<FeedEvent> {
    const aborted = new Promise<Step>((end) => signal.addEventListener("abort", () => end("end")));
    while (!signal.aborted) {
      const sent = new Promise<Step>((resolve) => (this.#deliver = resolve));
      const step = await Promise.race([sent, aborted]);
      if (step === "end") return;
      if (step instanceof Error) throw step;
      yield step;
    }
  }
}

const revision = "r" as Revision;

export async function open(driver: ScriptedDriver): Promise<StoreBackend> {
  const { clock } = driver;
  const store = await createBackend(driver, { name: "test", clock, feedTimeoutMs, closeTimeoutMs });
  return Object.assign(store, { [Symbol.asyncDispose]: () => closeInTime(store, clock) });
}

export function entry(name: string, payload?: string): StoredEntry {
  return { ref: ref(name), envelope: body(name, payload), revision };
}

export function putAt(position: Position, name: string): FeedEvent {
  return { type: "changes", position, changes: [{ type: "put", entry: entry(name) }] };
}

export async function names(store: StoreBackend): Promise<readonly string[]> {
  const { items } = await store.list("Job", undefined, "native");
  return items.map((item) => item.ref.name);
}

/** Reads a watch past its first bookmark. Returns a function that reads the next event's type. */
export async function watching(store: StoreBackend): Promise<() => Promise<string | undefined>> {
  const events = (await store.watch("Job", undefined, "native"))[Symbol.asyncIterator]();
  const next = async (): Promise<string | undefined> => (await events.next()).value?.type;
  while ((await next()) === "added");
  return next;
}

export function hang(): Promise<never> {
  return new Promise(() => {});
}

export function refuse(): Promise<never> {
  return Promise.reject(new Error("connection refused"));
}
