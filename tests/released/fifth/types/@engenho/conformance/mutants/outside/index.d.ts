/**
 * Mutants written by a model that knew the contract but not the suite. Each violates one sentence
 * of the contract.
 */
import type { Mutant } from "../mutant.ts";
/** These mutants are also the last entries of `mutants`. */
export declare const outsideMutants: readonly Mutant[];
//# sourceMappingURL=index.d.ts.map