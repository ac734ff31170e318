/** The error of a failed scenario. */
import { AssertionError } from "node:assert";
/** A failure together with the trace of steps that led to it. */
export declare class ScenarioError extends AssertionError {
    /** One line per step. The last step is the one that failed. */
    readonly story: readonly string[];
    /** The argument of `--scenario` that repeats exactly these steps. */
    readonly life: string;
    /** Whether it failed without any of the steps that its requirement is about. */
    readonly inSetUp: boolean;
    constructor(message: string, story: readonly string[], life: string);
}
//# sourceMappingURL=scenario-error.d.ts.map