/** What holding a store to one requirement has shown: nothing at all is a pass. */
import type { MeasureSlowness } from "./machine.ts";
import { StoryError } from "./story-error.ts";
/**
 * How a requirement can fail: an `assertion` of its check; a `rejection` of a verb that the check counts on; any
 * other `error` that was thrown; a `timeout`; a failing `close`; a `leak`; a `stray` error that nobody caught.
 */
export type FailureKind = "assertion" | "rejection" | "error" | "timeout" | "close" | "leak" | "stray";
/** Collects it. */
export declare class Findings {
    /** What went wrong, a line each. */
    readonly problems: string[];
    /** Of which kind each of them is. */
    readonly kinds: FailureKind[];
    /** Stacks and causes. */
    readonly details: string[];
    /** What led to it, where the check tells that. */
    story: Pick<StoryError, "story" | "life"> | undefined;
    /** Why the check could not be made. */
    skipped: string | undefined;
    /** The limit that was hit on a slow machine, and how slow it was. */
    notJudged: string | undefined;
    note(kind: FailureKind, problems: readonly string[]): void;
    /** Notes what did not end in time. On a slow machine that is no problem of the backend's, unless it has another one. */
    noteLate(kind: FailureKind, late: readonly string[], measureSlowness: MeasureSlowness): void;
    /** Notes what a check has thrown. */
    noteError(error: unknown): void;
}
//# sourceMappingURL=findings.d.ts.map