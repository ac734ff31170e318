/** Runs the suite on a mutant and says whether it was killed as it should be. */
import { type Requirement } from "@engenho/conformance";
import type { Mutant } from "./mutant.ts";
/** How {@link judgeMutant} goes; everything has a default. */
export interface MutantOptions {
    /** As in `RunOptions`. Default: 1, so that every run is the same. */
    readonly seed?: number | undefined;
    /** Milliseconds for one check. Default: 20,000; 8,000 for a mutant that hangs. */
    readonly timeoutMs?: number | undefined;
    /**
     * `named` runs only what the mutant must fail, which leaves open what else it fails and whether it is too crude.
     * Default: `whole`.
     */
    readonly extent?: "named" | "whole" | undefined;
}
/** One requirement that a mutant fails. */
export interface MutantFailure {
    /** The requirement. */
    readonly id: string;
    /** What an author is told. */
    readonly message: string;
}
/** How a mutant came out. */
export interface MutantVerdict {
    /** The mutant's id. */
    readonly mutant: string;
    /** Whether every requirement that it breaks has found it, and nothing is wrong with it as a mutant. */
    readonly isKilled: boolean;
    /** What is wrong, one line each. */
    readonly faults: readonly string[];
    /** The requirements that have found it. */
    readonly kills: readonly MutantFailure[];
    /** Failures that `mayFail` allows for, or that a second run has not repeated. */
    readonly others: readonly MutantFailure[];
    /** How many of the requirements that were checked it passes. */
    readonly passed: number;
    /** How many were checked: skipped ones are not. */
    readonly checked: number;
    /** How long judging it took, in milliseconds. */
    readonly durationMs: number;
}
/**
 * Judges one mutant. A kill is a requirement of `breaks` that fails by an assertion (where it `hangs`, by a timeout too)
 * after the mutant has reached its bug in that very check. Every one of `breaks` must be a kill; whatever else fails must
 * stand in `mayFail`, unless it is about everything at once, or passes when it is checked once more.
 */
export declare function judgeMutant(mutant: Mutant, suite: readonly Requirement[], options?: MutantOptions): Promise<MutantVerdict>;
