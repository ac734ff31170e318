/** Tracks a backend's pending and settled calls, so that a timeout can be explained. */

import { BackendError, type ErrorCode, formatReference, type StoreBackend } from "@engenho/sdk";
import { CallHistory, type StoreHistory } from "../history/call-history.ts";
import { referenceOf } from "../history/entry-reference.ts";
import type { HistoryEntry } from "../history/history-entry.ts";
import { noteProgress } from "../leaks/requirement-scope.ts";
import { blockedMs } from "./blocked-time.ts";
import { formatDuration } from "./deadline.ts";
import { noteCallEnd, noteLastCall } from "./last-call.ts";

/** The methods whose results count as progress. */
const verbs = /^(?:apply|get|list|delete|watch|snapshot|restore|live|close)$/;

/** A call that fails sooner than this was refused; it did not run into a timeout. */
const shortestTimeoutMs = 1_000;

/** A client's timeout becomes `internal` unless the driver translates it. */
const timeoutCodes: ReadonlySet<ErrorCode> = new Set(["timeout", "unavailable", "internal"]);

/** The timing of the entries in one requirement's history. */
export class CallLog {
  readonly #pending = new Set<HistoryEntry>();
  readonly #settled = new Map<string, { count: number; milliseconds: number }>();
  /** When a call last rejected late enough for a timeout. */
  #lateErrorAtMs: number | undefined;
  /** When each store's latest successful apply began. */
  readonly #appliedAtMs = new WeakMap<StoreHistory, number>();
  /** Whether `close` stopped waiting for a write that may still be in flight. */
  hasGivenUp = false;
  /** The errors of calls that the backend itself gave up on after a long wait. */
  readonly timeouts: Set<Error> = new Set();
  /** Errors of calls and opens during most of which this process was blocked, with that time. */
  readonly starved: Map<Error, number> = new Map();
  /**
   * Untranslated errors that came too soon for a timeout. After a timeout, a client may repeat its
   * error at once, in every store that shares it. So a store must first write again.
   */
  readonly prompt: WeakSet<Error> = new WeakSet();
  readonly history: CallHistory = new CallHistory(blockedMs);

  /** Returns a proxy for the backend that records its calls in the history of its store. */
  observe(backend: StoreBackend, store: StoreHistory, opening: HistoryEntry): StoreBackend {
    const noted = new Map<unknown, unknown>();
    // Proxy a new object, because a proxy cannot replace the methods of a frozen target.
    return new Proxy(Object.create(backend) as StoreBackend, {
      get: (_, key): unknown => {
        const own: unknown = Reflect.get(backend, key);
        if (typeof own !== "function") return own;
        const known = noted.get(own);
        if (known !== undefined) return known;
        const name = key === Symbol.asyncDispose ? "asyncDispose" : key;
        const call = (...args: unknown[]): unknown => {
          const invoke = (): unknown => Reflect.apply(own, backend, args);
          if (typeof name === "symbol") return invoke();
          if (name === "close") store.judge.inspect(backend);
          const entry = store.start("call", name, args, opening);
          if (!verbs.test(name)) return store.follow(entry, invoke);
          this.#pending.add(entry);
          noteLastCall(name);
          return store.follow(entry, invoke, () => this.#end(entry, store));
        };
        noted.set(own, call);
        return call;
      },
      set: (_, key, value) => Reflect.set(backend, key, value),
    });
  }

  /**
   * Describes the oldest call that has been pending for at least `leastMs`, such as `apply
   * ConfigMap default/x has been pending for 1 s`. A `close` waits for the other calls, so it is
   * named only if there are none.
   */
  pending(leastMs: number): string | undefined {
    const now = performance.now();
    const calls = [...this.#pending].filter(({ startedMs }) => now - startedMs >= leastMs);
    const oldest = calls.find(({ name }) => name !== "close") ?? calls[0];
    if (oldest === undefined) return undefined;
    return `${callText(oldest)} has been pending for ${formatDuration(now - oldest.startedMs)}`;
  }

  /** If a call or open has just rejected, notes whether time may be the reason. */
  noteRejection(
    { type, result, startedMs, blockedBeforeMs }: HistoryEntry,
    store: StoreHistory,
  ): void {
    if (!(result instanceof Error)) return;
    this.hasGivenUp ||= BackendError.is(result, "closed") && result.outcome === "unknown";
    if (BackendError.is(result) && !timeoutCodes.has(result.code)) return;
    const tookMs = performance.now() - startedMs;
    const lostMs = blockedMs() - blockedBeforeMs;
    if (lostMs >= Math.max(shortestTimeoutMs, tookMs) / 2) this.starved.set(result, lostMs);
    // The SDK reports a change stream that stays silent for `feedTimeoutMs` as `unavailable`.
    const hasCode = BackendError.is(result) && result.code !== "internal";
    if (type === "call" && hasCode && tookMs >= shortestTimeoutMs) this.timeouts.add(result);
    if (tookMs >= shortestTimeoutMs / 2) this.#lateErrorAtMs = performance.now();
    const hasRecovered =
      this.#lateErrorAtMs === undefined ||
      (this.#appliedAtMs.get(store) ?? 0) > this.#lateErrorAtMs;
    if (!hasCode && hasRecovered) this.prompt.add(result);
  }

  /** Describes the verb that took the most time, such as `700 calls of apply (43 ms each)`. */
  settled(): string | undefined {
    const [most] = [...this.#settled].toSorted(([, a], [, b]) => b.milliseconds - a.milliseconds);
    if (most === undefined) return undefined;
    const [verb, { count, milliseconds }] = most;
    return `${count} calls of ${verb} (${formatDuration(milliseconds / count)} each)`;
  }

  /**
   * Whether an older call of another verb is still pending. Such a call is not progress: readers
   * that poll until a hung writer finishes would otherwise prevent the timeout.
   */
  #hasOvertaken({ name, startedAt }: HistoryEntry): boolean {
    for (const other of this.#pending) {
      if (other.startedAt >= startedAt) return false;
      if (other.name !== name) return true;
    }
    return false;
  }

  #end(entry: HistoryEntry, store: StoreHistory): void {
    noteCallEnd();
    this.noteRejection(entry, store);
    if (entry.name === "apply" && !entry.isRejected) this.#appliedAtMs.set(store, entry.startedMs);
    this.#pending.delete(entry);
    if (!this.#hasOvertaken(entry)) noteProgress();
    const sum = this.#settled.getOrInsert(entry.name, { count: 0, milliseconds: 0 });
    sum.count++;
    sum.milliseconds += performance.now() - entry.startedMs;
  }
}

/** Describes a call, such as `apply ConfigMap default/x`. */
function callText(entry: HistoryEntry): string {
  const { name, args } = entry;
  if (name === "list" || name === "watch") return `${name} of ${String(args[0])}`;
  const ref = referenceOf(entry);
  return ref === undefined ? name : `${name} ${formatReference(ref)}`;
}
