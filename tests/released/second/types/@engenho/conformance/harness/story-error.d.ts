/** A failure that takes more than a line to understand. */
import { AssertionError } from "node:assert";
/** What went wrong, and all that had happened before. */
export declare class StoryError extends AssertionError {
    /** A line for each step, the one that went wrong last. */
    readonly story: readonly string[];
    /** What the option `--life` of the command takes to repeat these steps alone. */
    readonly life: string;
    constructor(message: string, story: readonly string[], life: string);
}
//# sourceMappingURL=story-error.d.ts.map