/** Every requirement of contract 1. */

import { concurrencyHistoryRequirements } from "./concurrency/histories.ts";
import { processRequirements } from "./concurrency/processes.ts";
import { concurrencyStressRequirements } from "./concurrency/stress.ts";
import { abortRequirements } from "./core/abort.ts";
import { applyRequirements } from "./core/apply.ts";
import { capabilityRequirements } from "./core/capabilities.ts";
import { durabilityRequirements } from "./core/durability.ts";
import { envelopeRequirements } from "./core/envelopes.ts";
import { errorRequirements } from "./core/errors.ts";
import { failureRequirements } from "./core/failure.ts";
import { getRequirements } from "./core/get.ts";
import { jobRequirements } from "./core/jobs.ts";
import { kindRequirements } from "./core/kinds.ts";
import { layoutRequirements } from "./core/layouts.ts";
import { lifecycleRequirements } from "./core/lifecycle.ts";
import { listRequirements } from "./core/list.ts";
import { lostLockRequirements } from "./core/lost-lock.ts";
import { objectStoreRequirements } from "./core/object-store.ts";
import { openingRequirements } from "./core/opening.ts";
import { optionalMethodRequirements } from "./core/optional-methods.ts";
import { preconditionRequirements } from "./core/preconditions.ts";
import { referenceRequirements } from "./core/references.ts";
import { sharingRequirements } from "./core/sharing.ts";
import { sizeRequirements } from "./core/sizes.ts";
import { stateRequirements } from "./core/states.ts";
import { compactionRequirements } from "./durability/compaction.ts";
import { corruptionRequirements } from "./durability/corruption.ts";
import { fileRequirements } from "./durability/files/index.ts";
import { durabilityKilledRequirements } from "./durability/killed.ts";
import { readOnlyRequirements } from "./durability/read-only.ts";
import { recoveryRequirements } from "./durability/recovery.ts";
import { durabilitySequenceRequirements } from "./durability/sequences.ts";
import { durabilityStressRequirements } from "./durability/stress.ts";
import { upgradeRequirements } from "./durability/upgrade/index.ts";
import { outageRequirements } from "./external/outages.ts";
import { rollbackRequirements } from "./external/rollback.ts";
import { externalStressRequirements } from "./external/stress.ts";
import { externalWriteRequirements } from "./external/writes.ts";
import { networkRequirements } from "./faults/network.ts";
import { faultRecoveryRequirements } from "./faults/recovery.ts";
import { profiles, type Requirement } from "./requirement.ts";
import { snapshotEncodingRequirements } from "./snapshot/encodings.ts";
import { snapshotRejectionRequirements } from "./snapshot/rejections.ts";
import { snapshotRestoreRequirements } from "./snapshot/restore.ts";
import { snapshotStressRequirements } from "./snapshot/stress.ts";
import { watchEndingRequirements } from "./watch/ending.ts";
import { watchLiveRequirements } from "./watch/live.ts";
import { watchStressRequirements } from "./watch/stress.ts";

/** All requirements, sorted by profile and id. */
export const requirements: readonly Requirement[] = [
  ...lifecycleRequirements,
  ...capabilityRequirements,
  ...sharingRequirements,
  ...kindRequirements,
  ...referenceRequirements,
  ...applyRequirements,
  ...preconditionRequirements,
  ...abortRequirements,
  ...getRequirements,
  ...envelopeRequirements,
  ...jobRequirements,
  ...listRequirements,
  ...errorRequirements,
  ...durabilityRequirements,
  ...stateRequirements,
  ...failureRequirements,
  ...watchLiveRequirements,
  ...watchEndingRequirements,
  ...snapshotRestoreRequirements,
  ...snapshotEncodingRequirements,
  ...snapshotRejectionRequirements,
  ...concurrencyHistoryRequirements,
  ...processRequirements,
  ...durabilityKilledRequirements,
  ...durabilitySequenceRequirements,
  ...fileRequirements,
  ...recoveryRequirements,
  ...corruptionRequirements,
  ...readOnlyRequirements,
  ...upgradeRequirements,
  ...externalWriteRequirements,
  ...layoutRequirements,
  ...sizeRequirements,
  ...lostLockRequirements,
  ...objectStoreRequirements,
  ...openingRequirements,
  ...optionalMethodRequirements,
  ...networkRequirements,
  ...faultRecoveryRequirements,
  ...compactionRequirements,
  ...outageRequirements,
  ...rollbackRequirements,
  ...concurrencyStressRequirements,
  ...watchStressRequirements,
  ...snapshotStressRequirements,
  ...durabilityStressRequirements,
  ...externalStressRequirements,
].sort(
  (a, b) => profiles.indexOf(a.profile) - profiles.indexOf(b.profile) || (a.id < b.id ? -1 : 1),
);
