/** Tracks a backend's pending and settled calls, so that a timeout can be explained. */

import {
  BackendError,
  decodeEnvelope,
  formatReference,
  k8sJson,
  k8sYaml,
  type ResourceRef,
  type StoreBackend,
  type ErrorCode,
} from "@engenho/sdk";
import { formatDuration } from "./deadline.ts";
import { CallHistory, type StoreHistory } from "../history/call-history.ts";
import type { HistoryEntry } from "../history/history-entry.ts";
import { noteLastCall } from "./last-call.ts";
import { noteProgress } from "../leaks/requirement-scope.ts";
import { blockedMs } from "./blocked-time.ts";

const verbs = [
  "apply",
  "get",
  "list",
  "delete",
  "watch",
  "snapshot",
  "restore",
  "live",
  "close",
] as const;
type Verb = (typeof verbs)[number];

interface Call {
  readonly verb: Verb;
  readonly args: readonly unknown[];
  readonly since: number;
}

/** The calls of one requirement. */
export class CallLog {
  readonly #pending = new Set<Call>();
  readonly #settled = new Map<Verb, { count: number; milliseconds: number }>();
  /** Whether `close` stopped waiting for a write that may still be in flight. */
  hasGivenUp = false;
  /** The errors of calls that the backend itself gave up on after a long wait. */
  readonly timeouts: Set<BackendError> = new Set();

  /** Errors of calls and opens during most of which this process was blocked, with that time. */
  readonly starved: Map<Error, number> = new Map();

  /** Every call with its arguments and result. */
  readonly history: CallHistory = new CallHistory();

  /**
   * Returns a proxy for the backend that records its calls here, and in the history of its store.
   */
  observe(
    backend: StoreBackend,
    opening?: { readonly store: StoreHistory; readonly entry: HistoryEntry },
  ): StoreBackend {
    const noted = new Map<unknown, unknown>();
    // Proxy a new object, because a proxy cannot replace the methods of a frozen target.
    return new Proxy(Object.create(backend) as StoreBackend, {
      get: (_, key): unknown => {
        const own: unknown = Reflect.get(backend, key);
        if (typeof own !== "function") return own;
        const known = noted.get(own);
        if (known !== undefined) return known;
        const verb = verbs.find((each) => each === key);
        const call = (...args: unknown[]): unknown => {
          const invoke = (): unknown => Reflect.apply(own, backend, args);
          const tracked = verb === undefined ? invoke : () => this.#note(verb, args, invoke);
          const isPrivateHook = typeof key === "symbol" && key !== Symbol.asyncDispose;
          if (opening === undefined || isPrivateHook) return tracked();
          const name = key === Symbol.asyncDispose ? "asyncDispose" : String(key);
          const { store, entry } = opening;
          if (verb === "close") store.judge.inspect(backend);
          return store.follow(store.start("call", name, args, entry), tracked);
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
    const calls = [...this.#pending].filter(({ since }) => now - since >= leastMs);
    const oldest = calls.find(({ verb }) => verb !== "close") ?? calls[0];
    if (oldest === undefined) return undefined;
    return `${callText(oldest)} has been pending for ${formatDuration(now - oldest.since)}`;
  }

  /** Call it when a call begins, and give the call's result or error to the returned function. */
  watchForStarvation(): (result: unknown) => void {
    const started = performance.now();
    const before = blockedMs();
    return (result) => {
      if (!(result instanceof Error)) return;
      if (BackendError.is(result) && !timeoutCodes.has(result.code)) return;
      const lostMs = blockedMs() - before;
      const leastMs = Math.max(shortestTimeoutMs, performance.now() - started) / 2;
      if (lostMs >= leastMs) this.starved.set(result, lostMs);
    };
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
  #hasOvertaken({ verb, since }: Call): boolean {
    for (const other of this.#pending) {
      if (other.since >= since) return false;
      if (other.verb !== verb) return true;
    }
    return false;
  }

  #note(verb: Verb, args: readonly unknown[], action: () => unknown): unknown {
    const call: Call = { verb, args, since: performance.now() };
    this.#pending.add(call);
    noteLastCall(verb);
    const noteStarvation = this.watchForStarvation();
    const end = (result: unknown): void => {
      noteStarvation(result);
      this.hasGivenUp ||= BackendError.is(result, "closed") && result.outcome === "unknown";
      if (isTimeout(result, call)) this.timeouts.add(result);
      this.#pending.delete(call);
      if (!this.#hasOvertaken(call)) noteProgress();
      const sum = this.#settled.get(verb) ?? { count: 0, milliseconds: 0 };
      this.#settled.set(verb, sum);
      sum.count++;
      sum.milliseconds += performance.now() - call.since;
    };
    try {
      const answer = action();
      // The caller gets the backend's own promise.
      Promise.resolve(answer).then(end, end);
      return answer;
    } catch (error) {
      end(error);
      throw error;
    }
  }
}

/** A call that fails sooner than this was refused; it did not run into a timeout. */
const shortestTimeoutMs = 1_000;

/** A client's timeout becomes `internal` unless the driver translates it. */
const timeoutCodes: ReadonlySet<ErrorCode> = new Set(["timeout", "unavailable", "internal"]);

/** The SDK reports a change stream that stays silent for `feedTimeoutMs` as `unavailable`. */
function isTimeout(result: unknown, { since }: Call): result is BackendError {
  const hasCode = BackendError.is(result, "timeout") || BackendError.is(result, "unavailable");
  return hasCode && performance.now() - since >= shortestTimeoutMs;
}

/** Describes a call, such as `apply ConfigMap default/x`. */
function callText({ verb, args }: Call): string {
  const [first, second] = args;
  try {
    if (verb === "apply") return `apply ${formatReference(declared(first, second as Uint8Array))}`;
    if (verb === "get" || verb === "delete" || verb === "live")
      return `${verb} ${formatReference(first as ResourceRef)}`;
    if (verb === "list" || verb === "watch") return `${verb} of ${String(first)}`;
  } catch {
    // The body is deliberately malformed, or the check has overwritten it since.
  }
  return verb;
}

function declared(format: unknown, body: Uint8Array): ResourceRef {
  if (format === "native") return decodeEnvelope(body).ref;
  return (format === "json" ? k8sJson : k8sYaml).reference(body);
}
