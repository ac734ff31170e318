/** Known-bad backends, each one bug: what proves that every requirement of the suite can fail. */
import type { Mutant } from "./mutant.ts";
export { judgeMutant, type MutantFailure, type MutantOptions, type MutantVerdict, } from "./judge-mutant.ts";
export type { Mutant, Reached } from "./mutant.ts";
export { outsideMutants } from "./outside/index.ts";
export { soundSubjects } from "./sound-subjects.ts";
/** All of them, theme by theme. */
export declare const mutants: readonly Mutant[];
