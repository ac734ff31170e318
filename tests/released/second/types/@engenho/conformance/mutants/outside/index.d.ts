/**
 * Mutants by a model that knew the contract and not the suite: one bug each, taken from a sentence of the contract. How
 * many of them the suite killed at first stands in SPEC.md, under "Mutants"; what it missed was mended in the suite.
 */
import type { Mutant } from "../mutant.ts";
/** They come last in the list of all mutants. */
export declare const outsideMutants: readonly Mutant[];
