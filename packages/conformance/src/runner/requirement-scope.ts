/** Tells which requirement a callback, a rejection or a handle belongs to while several run at once. */

import { AsyncLocalStorage } from "node:async_hooks";
import type { LiveHandle } from "./handle-tracker.ts";
import type { MeasureSlowness } from "./machine.ts";

/** One running requirement (or the first look at a subject), as its asynchronous descendants see it. */
export interface RequirementScope {
  readonly id: string;
  /** How long its stores may be without progress, in milliseconds. */
  readonly timeoutMs: number;
  /** Asked where a limit is hit. */
  readonly measureSlowness: MeasureSlowness;
  /** How often its stores have made progress: a call ended, an event came, a store opened or took a step. */
  progress: number;
  /** So much of it is no sign of a store that never comes to an end. */
  excused?: number;
  /** What nobody caught: unhandled rejections and uncaught exceptions. */
  readonly strayErrors: unknown[];
  /** What was made in this scope and is still alive, by asynchronous id. */
  readonly handles: Map<number | object, LiveHandle>;
  /** Whether the result stands; what comes later can no longer change it. */
  ended: boolean;
}

const storage = new AsyncLocalStorage<RequirementScope | undefined>();

/** A scope in which nothing has happened yet. */
export function createScope(
  id: string,
  { timeoutMs, measureSlowness }: Pick<RequirementScope, "timeoutMs" | "measureSlowness">,
): RequirementScope {
  return {
    id,
    timeoutMs,
    measureSlowness,
    progress: 0,
    strayErrors: [],
    handles: new Map(),
    ended: false,
  };
}

/** Notes progress of the stores of a scope: by default, of the one that the present code belongs to. */
export function noteProgress(scope: RequirementScope | undefined = currentScope()): void {
  if (scope !== undefined) scope.progress++;
}

/** Runs a function so that everything it starts belongs to the scope. */
export function runInScope<T>(scope: RequirementScope, work: () => T): T {
  return storage.run(scope, work);
}

/** Runs a function so that what it starts belongs to nobody: the engine's own timers. */
export function runOutsideScopes<T>(work: () => T): T {
  return storage.run(undefined, work);
}

/** The scope that the present code belongs to, if any. */
export function currentScope(): RequirementScope | undefined {
  return storage.getStore();
}

/**
 * The id of the requirement that the running code is called for; undefined outside of any. Several are checked at once: this
 * tells a subject's own log, or a bug that was put there on purpose, which of them a call belongs to.
 *
 * @example
 * console.log(currentRequirement(), "put", ref.name); // CORE-001 put web
 */
export function currentRequirement(): string | undefined {
  return currentScope()?.id;
}
