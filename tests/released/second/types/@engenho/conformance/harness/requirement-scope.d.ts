/** Tells which requirement a callback, a rejection or a handle belongs to while several run at once. */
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
/** A scope in which nothing has happened yet. */
export declare function createScope(id: string, { timeoutMs, measureSlowness }: Pick<RequirementScope, "timeoutMs" | "measureSlowness">): RequirementScope;
/** Notes progress of the stores of a scope: by default, of the one that the present code belongs to. */
export declare function noteProgress(scope?: RequirementScope | undefined): void;
/** Runs a function so that everything it starts belongs to the scope. */
export declare function runInScope<T>(scope: RequirementScope, work: () => T): T;
/** Runs a function so that what it starts belongs to nobody: the engine's own timers. */
export declare function runOutsideScopes<T>(work: () => T): T;
/** The scope that the present code belongs to, if any. */
export declare function currentScope(): RequirementScope | undefined;
/**
 * The id of the requirement that the running code is called for; undefined outside of any. Several are checked at once: this
 * tells a subject's own log, or a bug that was put there on purpose, which of them a call belongs to.
 *
 * @example
 * console.log(currentRequirement(), "put", ref.name); // CORE-001 put web
 */
export declare function currentRequirement(): string | undefined;
//# sourceMappingURL=requirement-scope.d.ts.map