/** Records every call, hook and watch event of a requirement's stores, for the trace of a failure. */

import type { ResourceList } from "@engenho/sdk";
import { captureArgument, captureResult } from "./capture.ts";
import { rememberResult, suspectOf } from "./suspects.ts";

/** A call on a handle or a watch, a hook of the subject, or an event that a watch delivered. */
export interface HistoryEntry {
  readonly type: "call" | "open" | "hook" | "event";
  readonly name: string;
  readonly args: readonly unknown[];
  readonly store: StoreHistory;
  /** The entry that opened the handle or watch. Hooks have none. */
  readonly target: HistoryEntry | undefined;
  /** The number of the scenario's step; 0 outside a scenario. */
  readonly step: number;
  /** Logical time, which advances whenever a call starts or settles. */
  readonly startedAt: number;
  settledAt: number | undefined;
  isRejected: boolean;
  result: unknown;
  /** When the call's signal was aborted, if it was before the call settled. */
  aborted: "before" | "during" | undefined;
  /** For a watch, the name that messages use. */
  label?: string;
}

/** A point in the history, and the store that was last active then. */
export interface HistoryPosition {
  readonly time: number;
  readonly store: StoreHistory | undefined;
  /** The entry with the wrong result, if it is not simply the last one. */
  readonly suspect?: HistoryEntry | undefined;
}

/** Beyond this many entries, a store forgets the older half of its calls and events. */
const maxEntries = 10_000;

/** The clock that the stores of one requirement share. It keeps only the last active store alive. */
export class CallHistory {
  /** The number of the running scenario's current step. */
  step = 0;
  #time = 0;
  #lastActive: StoreHistory | undefined;
  readonly #failures = new WeakMap<object, HistoryPosition>();

  get position(): HistoryPosition {
    return { time: this.#time, store: this.#lastActive };
  }

  /** Advances the clock for an action on this store. */
  tick(store: StoreHistory): number {
    this.#lastActive = store;
    return ++this.#time;
  }

  /** Remembers when an error arose. A check may go on to use other stores before it throws the error. */
  markFailure(error: unknown): void {
    if (typeof error !== "object" || error === null || this.#failures.has(error)) return;
    this.#failures.set(error, this.position);
  }

  /** When the first marked one of these errors arose. Default: now. */
  positionOf(errors: readonly Error[]): HistoryPosition {
    for (const error of errors) {
      const position = this.#failures.get(error);
      if (position !== undefined) return { ...position, suspect: suspectOf(errors) };
    }
    return this.position;
  }
}

/** The history of one store, over all of its handles. */
export class StoreHistory {
  /** The store that this one is a crash image of. */
  readonly original: StoreHistory | undefined;
  entries: HistoryEntry[] = [];
  /** The number of entries that were dropped to bound memory. */
  forgotten = 0;
  readonly #clock: CallHistory;
  #limit = maxEntries;

  constructor(clock: CallHistory, original?: StoreHistory) {
    this.#clock = clock;
    this.original = original;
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
      store: this,
      target,
      step: this.#clock.step,
      startedAt: this.#clock.tick(this),
      settledAt: undefined,
      isRejected: false,
      result: undefined,
      aborted: isAborted(args) ? "before" : undefined,
    };
    this.entries.push(entry);
    return entry;
  }

  /** Records a call's result or error. */
  settle(entry: HistoryEntry, result: unknown, isRejected = false): void {
    entry.settledAt = this.#clock.tick(this);
    entry.isRejected = isRejected;
    if (isAborted(entry.args)) entry.aborted ??= "during";
    if (isRejected) this.#clock.markFailure(result);
    if (entry.type === "open" && !isRejected) return;
    entry.result = isRejected ? result : captureResult(entry.name, result);
    if (isRejected) return;
    if (entry.name === "list") rememberResult((result as ResourceList | undefined)?.items, entry);
    if (entry.name === "next" || entry.name === "snapshot") rememberResult(result, entry);
    if (entry.name === "watch" && typeof result === "object" && result !== null) {
      watches.set(result, entry);
    }
  }

  /** Runs a call and records how it settles. The caller gets the call's own result or promise. */
  follow<T>(entry: HistoryEntry, call: () => T): T {
    try {
      const answer = call();
      if (!isThenable(answer)) {
        this.settle(entry, answer);
        return answer;
      }
      Promise.resolve(answer).then(
        (result) => this.settle(entry, result),
        (error: unknown) => this.settle(entry, error, true),
      );
      return answer;
    } catch (error) {
      this.settle(entry, error, true);
      throw error;
    }
  }

  /** Runs and records one of the subject's hooks. */
  hook<T>(name: string, args: readonly unknown[], call: () => T): T {
    return this.follow(this.start("hook", name, args), call);
  }

  #forgetOldCalls(): void {
    const half = this.entries.length / 2;
    const kept = this.entries.filter(({ type }, index) => index >= half || type === "open");
    this.forgotten += this.entries.length - kept.length;
    this.entries = kept;
    this.#limit = Math.max(maxEntries, 2 * kept.length);
  }
}

/** The call that opened each watch. */
const watches = new WeakMap<object, HistoryEntry>();

/** Makes the trace use the same name for a watch as the messages. */
export function nameWatch(watch: object, label: string): void {
  const opened = watches.get(watch);
  if (opened !== undefined) opened.label = label;
}

/** Runs and records a call on a watch, such as `close`. */
export function recordWatchCall<T>(watch: object, name: string, call: () => T): T {
  const opened = watches.get(watch);
  if (opened === undefined) return call();
  return opened.store.follow(opened.store.start("call", name, [], opened), call);
}

/** Records what a watch's iterator produced: an event, undefined at its end, or an error. */
export function recordWatchEvent(watch: object, result: unknown, isError = false): void {
  const opened = watches.get(watch);
  opened?.store.settle(opened.store.start("event", "next", [], opened), result, isError);
}

function isThenable(value: unknown): boolean {
  return typeof (value as Partial<PromiseLike<unknown>> | null | undefined)?.then === "function";
}

function isAborted(args: readonly unknown[]): boolean {
  const options = args.at(-1) as { readonly signal?: AbortSignal } | null | undefined;
  return options?.signal?.aborted === true;
}
