/**
 * Backends with one deliberate bug each. They prove that every requirement of the suite can fail.
 */

import { batchMutants } from "./concurrency/batches.ts";
import { concurrencyMutants } from "./concurrency/races.ts";
import { capabilityMutants } from "./core/capabilities.ts";
import { heldStoreMutants } from "./core/held-stores.ts";
import { driverMutants } from "./core/drivers.ts";
import { errorMutants } from "./core/errors.ts";
import { jobMutants } from "./core/jobs.ts";
import { lifecycleMutants } from "./core/lifecycle.ts";
import { optionalFeatureMutants } from "./core/optional-features.ts";
import { optionalMethodMutants } from "./core/optional-methods.ts";
import { pluginMutants } from "./core/plugins.ts";
import { preconditionMutants } from "./core/preconditions.ts";
import { readMutants } from "./core/reads.ts";
import { referenceMutants } from "./core/references.ts";
import { sharingMutants } from "./core/sharing.ts";
import { writeMutants } from "./core/writes.ts";
import { delayedEffectMutants } from "./cross-profile/delayed-effects.ts";
import { edgeCaseMutants } from "./cross-profile/edge-cases.ts";
import { longScenarioMutants } from "./cross-profile/long-scenarios.ts";
import { otherPathMutants } from "./cross-profile/other-paths.ts";
import { sizeLimitMutants } from "./cross-profile/size-limits.ts";
import { corruptionMutants } from "./durability/corruption.ts";
import { crashMutants } from "./durability/crashes.ts";
import { diskMutants } from "./durability/disk.ts";
import { fileMutants } from "./durability/files.ts";
import { openingMutants } from "./durability/opening.ts";
import { durabilityMutants } from "./durability/persistence.ts";
import { upgradeMutants } from "./durability/upgrades.ts";
import { writeAheadLogMutants } from "./durability/write-ahead-log.ts";
import { commitIdMutants } from "./external/commit-ids.ts";
import { externalEdgeCaseMutants } from "./external/edge-cases.ts";
import { errorReplyMutants } from "./external/error-replies.ts";
import { afterFaultMutants } from "./external/after-faults.ts";
import { layerMutants } from "./external/layers.ts";
import { networkFaultMutants } from "./external/network-faults.ts";
import { objectPluginMutants } from "./external/object-plugins.ts";
import { externalMutants } from "./external/other-clients.ts";
import { serverMutants } from "./external/servers.ts";
import type { Mutant } from "./mutant.ts";
import { outsideMutants } from "./outside/index.ts";
import { reportedMutants } from "./reported/index.ts";
import { restoreMutants } from "./snapshot/restores.ts";
import { snapshotMutants } from "./snapshot/snapshots.ts";
import { watchEndingMutants } from "./watch/ending.ts";
import { watchEventMutants } from "./watch/events.ts";
import { historyMutants } from "./watch/history.ts";
import { watchOpeningMutants } from "./watch/opening.ts";

export { judgeMutant, type MutantFailure, type MutantOptions } from "./test-mutant.ts";
export type { Mutant } from "./mutant.ts";
export { soundSubjects } from "./subjects/correct-subjects.ts";

export const mutants: readonly Mutant[] = [
  ...lifecycleMutants,
  ...capabilityMutants,
  ...sharingMutants,
  ...heldStoreMutants,
  ...referenceMutants,
  ...writeMutants,
  ...preconditionMutants,
  ...readMutants,
  ...concurrencyMutants,
  ...batchMutants,
  ...externalMutants,
  ...externalEdgeCaseMutants,
  ...jobMutants,
  ...errorMutants,
  ...durabilityMutants,
  ...crashMutants,
  ...diskMutants,
  ...fileMutants,
  ...writeAheadLogMutants,
  ...corruptionMutants,
  ...watchEventMutants,
  ...watchOpeningMutants,
  ...watchEndingMutants,
  ...snapshotMutants,
  ...restoreMutants,
  ...edgeCaseMutants,
  ...sizeLimitMutants,
  ...longScenarioMutants,
  ...delayedEffectMutants,
  ...optionalFeatureMutants,
  ...driverMutants,
  ...historyMutants,
  ...outsideMutants,
  ...optionalMethodMutants,
  ...serverMutants,
  ...networkFaultMutants,
  ...afterFaultMutants,
  ...layerMutants,
  ...objectPluginMutants,
  ...errorReplyMutants,
  ...otherPathMutants,
  ...reportedMutants,
  ...pluginMutants,
  ...commitIdMutants,
  ...openingMutants,
  ...upgradeMutants,
];
