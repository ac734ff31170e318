/**
 * A shared system whose full history tests can inspect, and a driver for it that tests can block or
 * fail.
 */

import {
  BackendError,
  type DamagedEntry,
  type Driver,
  type Expected,
  type FeedEvent,
  type LoadedStore,
  type Position,
  referenceKey,
  type ResourceRef,
  type Revision,
  type StoreChange,
  type StoredEntry,
  type Written,
} from "@engenho/sdk";

/** One change of one resource, made by one transaction. */
export interface Commit {
  readonly position: number;
  readonly ref: ResourceRef;
  /** Undefined: removed. */
  readonly entry: StoredEntry | undefined;
}

export type State = ReadonlyMap<string, StoredEntry>;

/** Its revisions are its positions. */
export class SharedSystem {
  readonly log: Commit[] = [];
  readonly #states: State[] = [new Map()];
  /** A logical clock, which advances each time it is read. */
  now = 0;
  /** Changes up to this position have been trimmed from the history. */
  compacted = 0;
  readonly #listeners = new Set<() => void>();

  get head(): number {
    return this.#states.length - 1;
  }

  at(position: number): State {
    const state = this.#states[position];
    if (state === undefined) throw new Error(`no position ${position}`);
    return state;
  }

  get state(): State {
    return this.at(this.head);
  }

  put(ref: ResourceRef, envelope: Uint8Array): number {
    const entry = { ref, envelope, revision: `s-${this.head + 1}` as Revision };
    return this.transact([{ ref, entry }]);
  }

  remove(ref: ResourceRef): number {
    return this.transact([{ ref, entry: undefined }]);
  }

  /** Several changes at one position. */
  transact(changes: readonly Omit<Commit, "position">[]): number {
    const next = new Map(this.state);
    for (const { ref, entry } of changes) {
      if (entry === undefined) next.delete(referenceKey(ref));
      else next.set(referenceKey(ref), entry);
    }
    this.#states.push(next);
    for (const change of changes) this.log.push({ ...change, position: this.head });
    for (const listener of this.#listeners) listener();
    return this.head;
  }

  /** Resolves when there is something after this position, or the signal is aborted. */
  async after(position: number, signal: AbortSignal): Promise<void> {
    if (this.head > position || signal.aborted) return;
    await new Promise<void>((resolve) => {
      const end = (): void => {
        this.#listeners.delete(end);
        signal.removeEventListener("abort", end);
        resolve();
      };
      this.#listeners.add(end);
      signal.addEventListener("abort", end);
    });
  }
}

/** The points at which a test can block or fail a driver. */
export type Stage =
  | "load"
  | "page"
  | "request"
  | "response"
  | "connect"
  | "event"
  | "freed"
  | "late"
  | "sync request"
  | "sync response";

/** A write that timed out and took effect later. */
export interface LateWrite {
  readonly ref: ResourceRef;
  readonly expected: Expected;
  readonly givenUpAt: number;
  readonly landedAt: number;
}

/** One handle of a shared system. */
export class SystemDriver implements Driver {
  /** Replace it to simulate a restore from backup, which also rewinds the positions. */
  system: SharedSystem;
  at: (stage: Stage) => Promise<void> | void = () => {};
  readonly damaged: DamagedEntry[] = [];
  readonly expectations: Expected[] = [];
  readonly late: LateWrite[] = [];
  /** What writes of unknown outcome expected. */
  readonly indeterminate = new Set<Expected>();
  /** Each resolves when a timed-out write has taken effect or definitely failed. */
  readonly lateAttempts: Promise<void>[] = [];
  /** Whether the next write times out and takes effect later, if at all. */
  isSlow: () => boolean = () => false;
  gaps = 0;
  loads = 0;
  isClosed = false;
  /** Whether the latest stream has been released. */
  isFreed = true;
  /** The signal of the latest stream. */
  signal: AbortSignal | undefined;
  sync?: (signal: AbortSignal) => Promise<Position>;
  syncResource?: (ref: ResourceRef, signal: AbortSignal) => Promise<Position | undefined>;
  /** The calls so far: a name for `syncResource`, and "everything" for `sync`. */
  readonly syncCalls: string[] = [];
  /** Whether writes return `previous`. */
  readonly #returnsPrevious: boolean;
  /** Whether `load` takes its position first and then reads the entries one at a time. */
  readonly #pagesLoads: boolean;

  constructor(
    system: SharedSystem,
    {
      hasSync = true,
      hasSyncResource = false,
      returnsPrevious = false,
      pagesLoads = false,
    }: {
      readonly hasSync?: boolean;
      readonly hasSyncResource?: boolean;
      readonly returnsPrevious?: boolean;
      readonly pagesLoads?: boolean;
    } = {},
  ) {
    this.system = system;
    this.#returnsPrevious = returnsPrevious;
    this.#pagesLoads = pagesLoads;
    if (hasSync) this.sync = () => this.#sync();
    if (hasSync && hasSyncResource) this.syncResource = (ref) => this.#syncResource(ref);
  }

  async load(_signal?: AbortSignal): Promise<LoadedStore> {
    this.loads++;
    await this.at("load");
    const position = BigInt(this.system.head);
    const { damaged } = this;
    if (this.#pagesLoads) return { entries: this.#pages(), damaged, position };
    return { entries: [...this.system.state.values()], damaged, position, consistent: true };
  }

  /** Yields the entries in key order, each as it is at the time when it is read. */
  async *#pages(): AsyncGenerator<StoredEntry> {
    for (let last = ""; ;) {
      const { state } = this.system;
      const key = [...state.keys()].sort().find((each) => each > last);
      if (key === undefined) return;
      last = key;
      yield state.get(key) as StoredEntry;
      await this.at("page");
    }
  }

  put({ ref, envelope }: StoredEntry, expected: Expected): Promise<Written> {
    return this.#trackingUnknown(expected, () =>
      this.#write(ref, expected, () => this.system.put(ref, envelope)),
    );
  }

  remove(ref: ResourceRef, expected: Expected): Promise<Written> {
    return this.#trackingUnknown(expected, () =>
      this.#write(ref, expected, () => this.system.remove(ref)),
    );
  }

  async changes(from: Position, signal: AbortSignal): Promise<AsyncIterable<FeedEvent>> {
    this.signal = signal;
    await this.at("connect");
    return this.#follow(Number(from), signal);
  }

  async close(): Promise<void> {
    this.isClosed = true;
  }

  async #write(ref: ResourceRef, expected: Expected, act: () => number): Promise<Written> {
    this.expectations.push(expected);
    await this.at("request");
    const attempt = (): number => {
      const present = this.system.state.get(referenceKey(ref));
      if (expected !== undefined && expected !== (present?.revision ?? "absent"))
        throw new BackendError("conflict", "something else is there");
      return act();
    };
    if (this.isSlow()) {
      const write = { ref, expected, givenUpAt: this.system.now++ };
      this.lateAttempts.push(this.#landLate(write, attempt));
      throw new BackendError("timeout", "no answer");
    }
    const position = attempt();
    await this.at("response");
    const previous = this.#returnsPrevious ? BigInt(position - 1) : undefined;
    return { position: BigInt(position), previous, revision: `s-${position}` as Revision };
  }

  async #trackingUnknown(expected: Expected, write: () => Promise<Written>): Promise<Written> {
    try {
      return await write();
    } catch (error) {
      if (!BackendError.is(error, "conflict")) this.indeterminate.add(expected);
      throw error;
    }
  }

  async #landLate(write: Omit<LateWrite, "landedAt">, attempt: () => number): Promise<void> {
    try {
      await this.at("late");
      attempt();
      this.late.push({ ...write, landedAt: this.system.now++ });
    } catch {
      // The late write is dropped.
    }
  }

  /** Takes an extra step to release the stream, as a real connection does. */
  async *#follow(from: number, signal: AbortSignal): AsyncGenerator<FeedEvent> {
    this.isFreed = false;
    try {
      yield* this.#events(from, signal);
    } finally {
      try {
        await this.at("freed");
      } finally {
        this.isFreed = true;
      }
    }
  }

  async *#events(from: number, signal: AbortSignal): AsyncGenerator<FeedEvent> {
    const { system } = this;
    if (from > system.head) {
      yield { type: "gap", reason: "restored" };
      return;
    }
    for (let position = from; ; position++) {
      await system.after(position, signal);
      if (signal.aborted) return;
      await this.at("event");
      if (system !== this.system) throw new Error("the system was stopped");
      if (position < system.compacted) {
        this.gaps++;
        yield { type: "gap", reason: "compacted" };
        return;
      }
      yield this.#event(position + 1);
    }
  }

  #event(position: number): FeedEvent {
    const changes = this.system.log
      .filter((commit) => commit.position === position)
      .map(({ ref, entry }): StoreChange => {
        return entry === undefined ? { type: "remove", ref } : { type: "put", entry };
      });
    return { type: "changes", position: BigInt(position), changes };
  }

  /** Returns the position of the resource's last change, which is all that some systems know. */
  async #syncResource(ref: ResourceRef): Promise<Position | undefined> {
    this.syncCalls.push(ref.name);
    await this.at("sync request");
    const revision = this.system.state.get(referenceKey(ref))?.revision;
    await this.at("sync response");
    return revision === undefined ? undefined : BigInt(revision.slice("s-".length));
  }

  async #sync(): Promise<Position> {
    this.syncCalls.push("everything");
    await this.at("sync request");
    const { head } = this.system;
    await this.at("sync response");
    return BigInt(head);
  }
}
