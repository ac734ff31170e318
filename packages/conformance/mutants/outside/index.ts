/**
 * Mutants written by a model that knew the contract but not the suite. Each violates one sentence
 * of the contract.
 */

import type { Mutant } from "../mutant.ts";
import { outsideReadMutants } from "./read-mutants.ts";
import { outsideStoreMutants } from "./store-mutants.ts";
import { outsideWatchMutants } from "./watch-mutants.ts";
import { outsideWriteMutants } from "./write-mutants.ts";

/** These mutants are also the last entries of `mutants`. */
export const outsideMutants: readonly Mutant[] = [
  ...outsideWriteMutants,
  ...outsideReadMutants,
  ...outsideWatchMutants,
  ...outsideStoreMutants,
];
