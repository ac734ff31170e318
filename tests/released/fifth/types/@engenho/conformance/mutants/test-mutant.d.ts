/** Runs the suite on a mutant, and checks that it fails exactly as it describes. */
import { type Requirement } from "../index.ts";
import type { Mutant } from "./mutant.ts";
/** Options of {@link judgeMutant}. */
export interface MutantOptions {
    /** As in `RunOptions`. Default: 1, so that runs are repeatable. */
    readonly seed?: number | undefined;
    /**
     * The timeout of each check, in milliseconds. Default: 20,000, or 8,000 for a mutant that hangs.
     */
    readonly timeoutMs?: number | undefined;
    /**
     * `named` runs only the requirements in `breaks`, so it cannot tell whether the mutant fails
     * others. `whole` adds all that are not stress requirements. Default: `whole`.
     */
    readonly extent?: "named" | "whole" | undefined;
    /** Run as `--quick` does. One requirement in `breaks` is then enough. Default: false. */
    readonly quick?: boolean | undefined;
    /** Accept an unlisted failure if the bug took effect in that check. Default: false. */
    readonly allowSideEffects?: boolean | undefined;
}
/** One requirement that a mutant fails. */
export interface MutantFailure {
    /** The requirement's id. */
    readonly id: string;
    /** The failure message. */
    readonly message: string;
}
/** The result of {@link judgeMutant}. */
export interface MutantVerdict {
    /** The mutant's id. */
    readonly mutant: string;
    /** Whether every requirement in `breaks` found the bug, and the mutant has no other fault. */
    readonly isKilled: boolean;
    /** Why it does not count as killed, one line per reason. */
    readonly faults: readonly string[];
    /** The requirements that found the bug. */
    readonly kills: readonly MutantFailure[];
    /** Failures of requirements outside `breaks`. */
    readonly others: readonly MutantFailure[];
    /** The requirement that heads the first failure in the report. */
    readonly headline?: string | undefined;
    /** The number of checked requirements that it passed. */
    readonly passed: number;
    /** The number of requirements checked, excluding skipped ones. */
    readonly checked: number;
    /** The duration of the run, in milliseconds. */
    readonly durationMs: number;
}
/**
 * Tests one mutant. Each requirement in `breaks` must fail an assertion (or time out, if the mutant
 * `hangs`) after the bug took effect in that check. Any other failure must be listed in `mayFail`,
 * unless it is a scenario or passes on a second run.
 */
export declare function judgeMutant(mutant: Mutant, suite: readonly Requirement[], options?: MutantOptions): Promise<MutantVerdict>;
//# sourceMappingURL=test-mutant.d.ts.map