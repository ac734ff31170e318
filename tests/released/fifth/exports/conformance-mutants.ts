export {
  judgeMutant,
  mutants,
  outsideMutants,
  soundSubjects,
  type Mutant,
  type MutantFailure,
  type MutantOptions,
  type MutantVerdict,
  type Reached,
} from "@engenho/conformance/mutants";
