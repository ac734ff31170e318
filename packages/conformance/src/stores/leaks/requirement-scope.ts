/** Attributes callbacks, rejections and handles to a requirement while several run concurrently. */

import { AsyncLocalStorage } from "node:async_hooks";
import type { CallHistory } from "../history/call-history.ts";

/**
 * Describes how overloaded the machine is right now. Returns undefined if it is not, or not enough
 * to explain why a limit of `limitMs` expired.
 */
export type MeasureSlowness = (limitMs?: number) => string | undefined;

/** A resource that stays alive until it is closed. */
export interface LiveHandle {
  /** For messages: `a timer`. */
  readonly what: string;
  /** The stack at creation. It is formatted only if the handle leaks. */
  readonly origin: { readonly stack?: string };
  /** For handles whose destruction Node does not report promptly. */
  readonly isAlive?: () => boolean;
  readonly timer?: NodeJS.Timeout;
  /** Node's own object for a socket or pipe. */
  readonly stream?: { readonly bytesWritten?: number };
}

/** The state of one running requirement, visible to all asynchronous work that it starts. */
export interface RequirementScope {
  readonly id: string;
  /** Milliseconds that its stores may go without progress. */
  readonly timeoutMs: number;
  /** Called when a timeout expires, to detect an overloaded machine. */
  readonly measureSlowness: MeasureSlowness;
  /** Counts progress: a call settled, an event arrived, or a store opened or took a step. */
  progress: number;
  /** The amount of progress that does not count towards the limit for endless output. */
  excused?: number;
  /** What its drivers have completed since any other progress. */
  readonly driverWork: Set<string>;
  /** The calls on its stores, for the trace of a failure. */
  history?: CallHistory;
  /** Takes a failure that the check is about to shrink, so that a later timeout cannot hide it. */
  keepFailure?: (error: unknown) => void;
  /** Called once the stores of a check without problems have been removed. It may warn. */
  afterRemoval?: () => void;
  /** The requirements that the user skips, or lists as known failures. */
  waived?: readonly string[] | undefined;
  /** Whether the run is a smoke run at its own size. */
  isSmoke?: boolean | undefined;
  /** Unhandled rejections and uncaught exceptions. */
  readonly strayErrors: unknown[];
  /** The live timers, sockets and other handles created in this scope, by async id. */
  readonly handles: Map<number | object, LiveHandle>;
  /** Set once its stores are closed, and it only waits for its handles to end. */
  isClosed?: true;
  /** Whether the result is final. Later errors and handles no longer count. */
  ended: boolean;
}

type Storage = AsyncLocalStorage<RequirementScope | undefined>;

/** One for the process, because a CommonJS plugin gets a second copy of this module from tsx. */
const storage: Storage = ((globalThis as Record<symbol, Storage | undefined>)[
  Symbol.for("engenho.conformance.requirementScope")
] ??= new AsyncLocalStorage());

/** Creates the scope for a requirement that is about to run. */
export function createScope(
  id: string,
  { timeoutMs, measureSlowness }: Pick<RequirementScope, "timeoutMs" | "measureSlowness">,
): RequirementScope {
  return {
    id,
    timeoutMs,
    measureSlowness,
    progress: 0,
    driverWork: new Set(),
    strayErrors: [],
    handles: new Map(),
    ended: false,
  };
}

let progressOfAll = 0;

/** Records progress, which restarts the scope's timeout. */
export function noteProgress(scope: RequirementScope | undefined = currentScope()): void {
  if (scope === undefined) return;
  scope.progress++;
  if (scope.driverWork.size > 0) scope.driverWork.clear();
  if (!scope.ended && scope.isClosed !== true) progressOfAll++;
}

/** More than the suite's largest restore needs. It ends a loop that keeps inventing keys. */
const mostDriverWork = 50_000;

/**
 * Records that a driver has read or written a key. A repetition is no progress until the backend
 * has answered, so that a poll or an endless retry cannot prevent the timeout.
 */
export function noteDriverWork(scope: RequirementScope, method: string, key: string): void {
  const work = `${method} ${key}`;
  if (scope.driverWork.has(work) || scope.driverWork.size >= mostDriverWork) return;
  scope.driverWork.add(work);
  scope.progress++;
  scope.excused = (scope.excused ?? 0) + 1;
}

/** A count that grows while any check of this process is using its stores. */
export function totalProgress(): number {
  return progressOfAll;
}

/** Runs a function so that everything it starts belongs to the scope. */
export function runInScope<T>(scope: RequirementScope, work: () => T): T {
  return storage.run(scope, work);
}

/** Runs a function outside any scope, so that the runner's own timers are not reported as leaks. */
export function runOutsideScopes<T>(work: () => T): T {
  return storage.run(undefined, work);
}

/** The scope of the calling code, if any. */
export function currentScope(): RequirementScope | undefined {
  return storage.getStore();
}

/**
 * Returns the id of the requirement that the calling code runs for, or undefined outside any.
 * Several requirements run concurrently, so use this to label a subject's log lines.
 *
 * @example
 * console.log(currentRequirement(), "put", ref.name); // CORE-001 put web
 */
export function currentRequirement(): string | undefined {
  return currentScope()?.id;
}
