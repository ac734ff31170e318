/**
 * Backends with one deliberate bug each. They prove that every requirement of the suite can fail.
 */
import type { Mutant } from "./mutant.ts";
export { judgeMutant, type MutantFailure, type MutantOptions, type MutantVerdict, } from "./test-mutant.ts";
export type { Mutant, Reached } from "./mutant.ts";
export { outsideMutants } from "./outside/index.ts";
export { soundSubjects } from "./subjects/correct-subjects.ts";
/** All mutants. */
export declare const mutants: readonly Mutant[];
//# sourceMappingURL=index.d.ts.map