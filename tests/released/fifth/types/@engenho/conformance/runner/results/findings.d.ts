/** Collects what happened while one requirement was checked. No findings means a pass. */
import { BackendError } from "@engenho/sdk";
import type { CallHistory, HistoryPosition } from "../history/call-history.ts";
import type { MeasureSlowness } from "../leaks/requirement-scope.ts";
import { ScenarioError } from "./scenario-error.ts";
/**
 * How a requirement failed: an `assertion` of its check, the `rejection` of a call that should
 * have succeeded, any other `error`, a `timeout`, a failed `close`, a `leak`, or a `stray`
 * (uncaught) error.
 */
export type FailureKind = "assertion" | "rejection" | "error" | "timeout" | "close" | "leak" | "stray";
export declare class Findings {
    /** One line per problem. */
    readonly problems: string[];
    /** The kind of each problem. */
    readonly kinds: FailureKind[];
    /** Stacks and causes. */
    readonly details: string[];
    /** Remarks from `context.note`. */
    readonly notes: Set<string>;
    /** The trace of a failed scenario. */
    trace: Pick<ScenarioError, "story" | "life"> | undefined;
    /** Where in the history of calls the check failed or timed out. */
    failedAt: HistoryPosition | undefined;
    /** What the first problem violates, and where it arose. */
    attribution: {
        readonly violates?: string;
        readonly origin?: string;
        readonly inSetUp?: true;
    };
    /** Why the check was skipped. */
    skipped: string | undefined;
    /** Why the requirement does not apply. */
    notApplicable: string | undefined;
    /** The timeout that expired on an overloaded machine, and the measured slowdown. */
    inconclusive: string | undefined;
    /** Whether the first problem is an expired time limit, and not a wrong answer. */
    ranOutOfTime: boolean;
    add(kind: FailureKind, problems: readonly string[], origin?: string | undefined): void;
    /**
     * Adds timeouts. On an overloaded machine they are inconclusive, unless there is another problem.
     */
    addTimeouts(kind: FailureKind, late: readonly string[], measureSlowness: MeasureSlowness): void;
    /**
     * Adds the error that a check threw.
     *
     * @param backendTimeouts Errors with which the backend gave up waiting for its own system.
     */
    addError(error: unknown, backendTimeouts: ReadonlySet<BackendError>, measureSlowness: MeasureSlowness): void;
    /** How long this process was blocked during the call whose error failed the check, if it was. */
    starvedMs(starved: ReadonlyMap<Error, number>): number | undefined;
    /** Adds what the stores' judges have found. Call it after the handles are closed. */
    addJudgements(history: CallHistory, isAboutStreams: boolean): void;
    /** The distinct problems on one line. */
    summary(): string;
}
//# sourceMappingURL=findings.d.ts.map