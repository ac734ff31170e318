/** Known-bad backends, each one bug: what proves that every requirement of the suite can fail. */

import { aftermathMutants } from "./cross-profile/delayed-effects.ts";
import { claimMutants } from "./core/capabilities.ts";
import { concurrencyMutants } from "./concurrency/races.ts";
import { cutMutants } from "./cross-profile/size-limits.ts";
import { damageMutants } from "./durability/corruption.ts";
import { diskLogMutants } from "./durability/write-ahead-log.ts";
import { diskMutants } from "./durability/disk.ts";
import { durabilityMutants } from "./durability/persistence.ts";
import { errorMutants } from "./core/errors.ts";
import { externalMutants } from "./external/other-clients.ts";
import { externalNarrowMutants } from "./external/edge-cases.ts";
import { jobMutants } from "./core/jobs.ts";
import { lifecycleMutants } from "./core/lifecycle.ts";
import { longLifeMutants } from "./cross-profile/long-scenarios.ts";
import { extraMutants } from "./core/optional-features.ts";
import type { Mutant } from "./mutant.ts";
import { narrowMutants } from "./cross-profile/edge-cases.ts";
import { outsideMutants } from "./outside/index.ts";
import { preconditionMutants } from "./core/preconditions.ts";
import { readMutants } from "./core/reads.ts";
import { referenceMutants } from "./core/references.ts";
import { restoreMutants } from "./snapshot/restores.ts";
import { sharingMutants } from "./core/sharing.ts";
import { snapshotMutants } from "./snapshot/snapshots.ts";
import { suddenEndMutants } from "./durability/crashes.ts";
import { watchEndingMutants } from "./watch/ending.ts";
import { watchEventMutants } from "./watch/events.ts";
import { watchOpeningMutants } from "./watch/opening.ts";
import { writeMutants } from "./core/writes.ts";

export {
  judgeMutant,
  type MutantFailure,
  type MutantOptions,
  type MutantVerdict,
} from "./judge-mutant.ts";
export type { Mutant, Reached } from "./mutant.ts";
export { outsideMutants } from "./outside/index.ts";
export { soundSubjects } from "./subjects/correct-subjects.ts";

/** All of them, theme by theme. */
export const mutants: readonly Mutant[] = [
  ...lifecycleMutants,
  ...claimMutants,
  ...sharingMutants,
  ...referenceMutants,
  ...writeMutants,
  ...preconditionMutants,
  ...readMutants,
  ...concurrencyMutants,
  ...externalMutants,
  ...externalNarrowMutants,
  ...jobMutants,
  ...errorMutants,
  ...durabilityMutants,
  ...suddenEndMutants,
  ...diskMutants,
  ...diskLogMutants,
  ...damageMutants,
  ...watchEventMutants,
  ...watchOpeningMutants,
  ...watchEndingMutants,
  ...snapshotMutants,
  ...restoreMutants,
  ...narrowMutants,
  ...cutMutants,
  ...longLifeMutants,
  ...aftermathMutants,
  ...extraMutants,
  ...outsideMutants,
];
