/** Every requirement of contract 1, in the order of docs/specification.md. */

import { concurrencyHistoryRequirements } from "./concurrency/histories.ts";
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
import { lifecycleRequirements } from "./core/lifecycle.ts";
import { listRequirements } from "./core/list.ts";
import { preconditionRequirements } from "./core/preconditions.ts";
import { referenceRequirements } from "./core/references.ts";
import { sharingRequirements } from "./core/sharing.ts";
import { stateRequirements } from "./core/states.ts";
import { durabilityDamageRequirements } from "./durability/damage.ts";
import { durabilityKilledRequirements } from "./durability/killed.ts";
import { durabilityOpeningRequirements } from "./durability/openings.ts";
import { durabilitySequenceRequirements } from "./durability/sequences.ts";
import { externalWriteRequirements } from "./external/writes.ts";
import { lifeRequirements } from "./lives.ts";
import type { Requirement } from "./requirement.ts";
import { snapshotRefusalRequirements } from "./snapshot/refusals.ts";
import { snapshotRestoreRequirements } from "./snapshot/restore.ts";
import { snapshotSpellingRequirements } from "./snapshot/spellings.ts";
import { watchEndingRequirements } from "./watch/ending.ts";
import { watchLiveRequirements } from "./watch/live.ts";

const chapters = ["core", "watch", "snapshot", "concurrency", "durability", "external"];

/** All of them, to run, to select from or to list. */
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
  ...snapshotSpellingRequirements,
  ...snapshotRefusalRequirements,
  ...concurrencyHistoryRequirements,
  ...durabilityKilledRequirements,
  ...durabilitySequenceRequirements,
  ...durabilityOpeningRequirements,
  ...durabilityDamageRequirements,
  ...externalWriteRequirements,
  ...lifeRequirements,
].sort(
  (a, b) => chapters.indexOf(a.profile) - chapters.indexOf(b.profile) || (a.id < b.id ? -1 : 1),
);
