/**
 * Records every call, hook and watch event of a requirement's stores, for the trace of a failure.
 */

import type { ResourceList, WatchEvent } from "@engenho/sdk";
import { CallRecord, isThenable } from "../driver-calls/call-record.ts";
import { captureArgument, captureResult } from "./capture.ts";
import { FaultJudge, Judgements } from "./fault-judge.ts";
import type { HistoryEntry } from "./history-entry.ts";
import { rememberResult, suspectOf } from "./suspects.ts";

/** A point in the history, and the store that was last active then. */
export interface HistoryPosition {
  readonly time: number;
  /** The same moment, by `performance.now`. */
  readonly timeMs: number;
  /** Calls up to this time belong to earlier runs of a property. */
  readonly since?: number | undefined;
  readonly store: StoreHistory | undefined;
  /** The entry with the wrong result, if it is not simply the last one. */
  readonly suspect?: HistoryEntry | undefined;
}

/** The store of each entry whose result can be blamed. */
const storesOfResults = new WeakMap<HistoryEntry, StoreHistory>();

/** Beyond this many entries, a store forgets the older half of its calls and events. */
const maxEntries = 10_000;

/**
 * The clock that the stores of one requirement share. It keeps only the last active store alive.
 */
export class CallHistory {
  /** The number of the running scenario's current step. */
  step = 0;
  readonly judgements: Judgements = new Judgements();
  /** Reads the counter of the time for which this process was blocked. */
  readonly blockedMs: () => number;
  /** If it is set, it collects the records of all stores, and so keeps them alive. */
  records: CallRecord[] | undefined;
  /** The latest fault that was injected into a connection or the server. */
  lastFault: { readonly description: string; readonly time: bigint } | undefined;
  #time = 0;
  #lastActive: StoreHistory | undefined;
  readonly #abandoned = { from: Infinity, to: 0 };
  readonly #rejections = new WeakMap<object, StoreHistory>();
  readonly #failures = new WeakMap<object, HistoryPosition>();

  constructor(blockedMs: () => number) {
    this.blockedMs = blockedMs;
  }

  get position(): HistoryPosition {
    return { time: this.#time, timeMs: performance.now(), store: this.#lastActive };
  }

  /** Advances the clock for an action on this store. */
  tick(store: StoreHistory): number {
    const isAbandoned =
      store.createdAt >= this.#abandoned.from && store.createdAt < this.#abandoned.to;
    if (!isAbandoned) this.#lastActive = store;
    return ++this.#time;
  }

  /**
   * Marks the stores created since this time as belonging to a failed scenario. They go on closing
   * in the background.
   */
  abandonStoresSince(time: number): void {
    this.#abandoned.from = Math.min(this.#abandoned.from, time);
    this.#abandoned.to = ++this.#time;
  }

  /**
   * Remembers when an error arose. A check may go on to use other stores before it throws the
   * error.
   */
  markFailure(error: unknown): void {
    if (typeof error !== "object" || error === null) return;
    this.#failures.getOrInsertComputed(error, () => this.position);
  }

  /** Like `markFailure`, for a run of a property that began at `since`. */
  markFailedRun(error: unknown, since: number): void {
    if (typeof error !== "object" || error === null) return;
    this.#failures.set(error, { ...(this.#failures.get(error) ?? this.position), since });
  }

  /** Remembers which store rejected a call with this error. */
  markRejection(error: unknown, store: StoreHistory): void {
    if (typeof error === "object" && error !== null) this.#rejections.set(error, store);
  }

  /**
   * Where a failure arose, given the error and its causes. Checks use several stores at once, so
   * the last active one is only the fallback.
   */
  positionOf(errors: readonly Error[]): HistoryPosition {
    const [marked = this.position] = errors.flatMap((error) => this.#failures.get(error) ?? []);
    const [rejecting] = errors.flatMap((error) => this.#rejections.get(error) ?? []);
    const suspect = suspectOf(errors);
    return {
      time: marked.time,
      timeMs: marked.timeMs,
      since: marked.since,
      store: (suspect && storesOfResults.get(suspect.entry)) ?? rejecting ?? marked.store,
      suspect: suspect?.isOnlySource === true ? suspect.entry : undefined,
    };
  }
}

/** The history of one store, over all of its handles. */
export class StoreHistory {
  /** The store that this one is a crash image of. */
  readonly original: StoreHistory | undefined;
  readonly directory: string;
  readonly createdAt: number;
  readonly judge: FaultJudge;
  /** The calls that reached the author's code, if the backend is built on the SDK. */
  readonly driverCalls: CallRecord;
  entries: HistoryEntry[] = [];
  /** The number of entries that were dropped to bound memory. */
  forgotten = 0;
  readonly #clock: CallHistory;
  #limit = maxEntries;

  constructor(clock: CallHistory, directory: string, original?: StoreHistory) {
    this.directory = directory;
    this.#clock = clock;
    this.original = original;
    this.judge = new FaultJudge(clock.judgements);
    this.driverCalls = new CallRecord(original?.driverCalls);
    clock.records?.push(this.driverCalls);
    this.createdAt = clock.position.time;
  }

  /** Records the start of a call. */
  start(
    type: HistoryEntry["type"],
    name: string,
    args: readonly unknown[],
    target?: HistoryEntry,
  ): HistoryEntry {
    if (this.entries.length >= this.#limit) this.#forgetOldCalls();
    const entry: HistoryEntry = {
      type,
      name,
      args: args.map(captureArgument),
      target,
      step: this.#clock.step,
      startedAt: this.#clock.tick(this),
      settledAt: undefined,
      startedMs: performance.now(),
      blockedBeforeMs: this.#clock.blockedMs(),
      isRejected: false,
      result: undefined,
      aborted: isAborted(args) ? "before" : undefined,
    };
    this.entries.push(entry);
    this.judge.started(name);
    return entry;
  }

  /** Records a call's result or error. */
  settle(entry: HistoryEntry, result: unknown, isRejected = false): void {
    entry.settledAt = this.#clock.tick(this);
    entry.isRejected = isRejected;
    if (isAborted(entry.args)) entry.aborted ??= "during";
    if (isRejected) {
      this.#clock.markRejection(result, this);
      this.judge.rejected(entry, result);
    } else if (entry.type === "event") {
      this.judge.delivered(entry, result as WatchEvent | undefined);
    }
    if (entry.type === "open" && !isRejected) return;
    entry.result = isRejected ? result : captureResult(entry.name, result);
    if (isRejected) return;
    if (entry.name === "list" || entry.name === "next" || entry.name === "snapshot") {
      const items = entry.name === "list" ? (result as ResourceList | undefined)?.items : undefined;
      rememberResult(items ?? result, entry);
      storesOfResults.set(entry, this);
    }
    if (entry.name === "watch" && typeof result === "object" && result !== null) {
      watches.set(result, { store: this, entry });
    }
  }

  /** Runs a call and records how it settles. The caller gets the call's own result or promise. */
  follow<T>(entry: HistoryEntry, call: () => T, onSettled?: () => void): T {
    const end = (result: unknown, isRejected = false): void => {
      this.settle(entry, result, isRejected);
      onSettled?.();
    };
    try {
      const answer = call();
      if (!isThenable(answer)) {
        end(answer);
        return answer;
      }
      if (entry.type === "call") calls.set(answer as object, entry);
      Promise.resolve(answer).then(
        (result) => end(result),
        (error: unknown) => end(error, true),
      );
      return answer;
    } catch (error) {
      end(error, true);
      throw error;
    }
  }

  /** Remembers a fault of a connection or the server, in case the server does not survive it. */
  noteFault(description: string): void {
    this.#clock.lastFault = { description, time: process.hrtime.bigint() };
  }

  /** Runs and records one of the subject's hooks. */
  hook<T>(name: string, args: readonly unknown[], call: () => T): T {
    return this.follow(this.start("hook", name, args), () =>
      this.driverCalls.hook(name, args, call),
    );
  }

  #forgetOldCalls(): void {
    const half = this.entries.length / 2;
    const kept = this.entries.filter(({ type }, index) => index >= half || type === "open");
    this.forgotten += this.entries.length - kept.length;
    this.entries = kept;
    this.#limit = Math.max(maxEntries, 2 * kept.length);
  }
}

const calls = new WeakMap<object, HistoryEntry>();

/** The call on a handle that returned this promise. */
export function callBehind(promise: Promise<unknown>): HistoryEntry | undefined {
  return calls.get(promise);
}

/** The call that opened each watch, and its store. */
const watches = new WeakMap<
  object,
  { readonly store: StoreHistory; readonly entry: HistoryEntry }
>();

/** Makes the trace use the same name for a watch as the messages. */
export function nameWatch(watch: object, label: string): void {
  const opened = watches.get(watch);
  if (opened !== undefined) opened.entry.label = label;
}

/** Runs and records a call on a watch, such as `close`. */
export function recordWatchCall<T>(watch: object, name: string, call: () => T): T {
  const opened = watches.get(watch);
  if (opened === undefined) return call();
  return opened.store.follow(opened.store.start("call", name, [], opened.entry), call);
}

/** Records what a watch's iterator produced: an event, undefined at its end, or an error. */
export function recordWatchEvent(watch: object, result: unknown, isError = false): void {
  const opened = watches.get(watch);
  opened?.store.settle(opened.store.start("event", "next", [], opened.entry), result, isError);
}

function isAborted(args: readonly unknown[]): boolean {
  const options = args.at(-1) as { readonly signal?: AbortSignal } | null | undefined;
  return options?.signal?.aborted === true;
}

/** A store, followed by those that it is a crash image of. */
export function lineage(store: StoreHistory | undefined): StoreHistory[] {
  return store === undefined ? [] : [store, ...lineage(store.original)];
}
