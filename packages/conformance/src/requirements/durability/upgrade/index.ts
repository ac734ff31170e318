/** DUR-031 to DUR-038: a store that the backend's last release has written. */

import { withOwnStores } from "../../../stores/context.ts";
import { allOf, hookCondition } from "../../applicability.ts";
import { durabilityMust, durabilityShould, inSection } from "../../chapters.ts";
import { declares, hasHook, hasSource } from "../../conditions.ts";
import type { Requirement } from "../../requirement.ts";
import { failedUpgradesLoseNothing } from "./failures.ts";
import { killedUpgradesLoseNothing } from "./kills.ts";
import { previousReadsOrRefuses, runningPreviousLosesNothing } from "./previous-version.ts";
import { upgradesKeepResources } from "./resources.ts";
import { upgradesKeepRevisionsApart } from "./revisions.ts";
import { heldStoresAreNotUpgraded, racingUpgradesLoseNothing } from "./second-process.ts";

const hasPrevious = allOf(
  hookCondition(
    "openPrevious",
    "the subject has `openPrevious`, which `--previous` supplies",
    (_, { openPrevious }) => openPrevious !== undefined,
  ),
  hasHook("reopen"),
);

export const upgradeRequirements: readonly Requirement[] = inSection("upgrades", [
  durabilityMust({
    id: "DUR-031",
    title:
      "After an upgrade, every resource that the previous version stored reads with the same bytes, in each way of opening, and can be replaced and deleted. A version that does not migrate in an open rejects it with `unsupported`, and leaves the store to the previous one.",
    why: "After a forgotten or partial migration the store looks empty, and controllers act on that.",
    fix: "Read the layout version first, and migrate an older store before you load it. Take a store without a version for the oldest one. Copy every page, keep keys and envelopes as they are, and record the new version with the data. With `readOnly`, read the old layout or throw `unsupported`.",
    cost: "slow",
    megabytes: 16,
    warnsAlone: true,
    reliesOn: ["CORE-100", "CORE-101"],
    appliesTo: hasPrevious,
    check: withOwnStores(upgradesKeepResources),
  }),
  durabilityMust({
    id: "DUR-032",
    title:
      "After an upgrade, no revision that the previous version issued for a resource is issued again, and none is accepted once the resource has changed.",
    why: "Clients keep their revisions while a server is upgraded, and could overwrite a newer change with one.",
    fix: "Migrate the revision counter too. Do not derive it from the remaining entries, because deleted ones had revisions as well.",
    reliesOn: ["CORE-104", "DUR-031"],
    appliesTo: hasPrevious,
    check: withOwnStores(upgradesKeepRevisionsApart),
  }),
  durabilityMust({
    id: "DUR-033",
    title:
      "If its process is killed at any point of the first open after an upgrade, a store opens with every resource and takes writes.",
    why: "A migration makes a start slow, which is when supervisors and operators kill a process.",
    fix: "Migrate in one transaction, which also records the new version. Without transactions, write the new copy, then record the version, and only then remove the old copy. Each step must be safe to repeat.",
    cost: "slow",
    handles: 3,
    reliesOn: ["DUR-002", "DUR-031"],
    appliesTo: allOf(hasPrevious, hasSource),
    check: withOwnStores(killedUpgradesLoseNothing),
  }),
  durabilityMust({
    id: "DUR-034",
    title:
      "After an upgrade, the previous version either reads every resource or refuses the store. The new version then still reads every write that either has acknowledged.",
    why: "Releases get rolled back. An old release that shows an empty or outdated store takes writes that the next upgrade loses.",
    fix: "Raise the layout version in the migration. If the previous version reads none, leave something that makes its open fail, such as a view of a missing table under the old table's name. Start an interrupted migration over, because the previous version may have written since.",
    reliesOn: ["DUR-031"],
    appliesTo: hasPrevious,
    check: withOwnStores(previousReadsOrRefuses),
  }),
  durabilityShould({
    id: "DUR-035",
    title:
      "If a handle of the previous version is still open while a shared store is upgraded, the writes that it acknowledges afterwards are kept.",
    why: "Servers are upgraded one at a time, so the old release still writes after the new one has migrated.",
    fix: "Make the old release's writes fail, for example by renaming its table in the migration, or keep reading them. Otherwise tell users to stop every old process first.",
    reliesOn: ["DUR-031"],
    appliesTo: allOf(hasPrevious, declares("sharing", "shared")),
    check: withOwnStores(runningPreviousLosesNothing),
  }),
  durabilityMust({
    id: "DUR-036",
    title:
      "While the previous version holds an `exclusive` store, the new one does not write beside it, and no way of opening upgrades it and loses the holder's writes.",
    why: "A new server often starts before the old one has stopped.",
    fix: "Take the lock before you migrate, also with `readOnly`. If the lock itself changes, take the previous version's lock too.",
    reliesOn: ["CORE-017", "DUR-031"],
    appliesTo: allOf(hasPrevious, hasSource, declares("sharing", "exclusive")),
    check: withOwnStores(heldStoresAreNotUpgraded),
  }),
  durabilityMust({
    id: "DUR-037",
    title:
      "If two processes upgrade a store at once, it keeps every resource, and every write that either acknowledges.",
    why: "Replicas start together. A second migration would put the old data over what the first replica has written since.",
    fix: "Take a lock, or start a transaction that has one, and only then read the layout version and migrate.",
    cost: "slow",
    handles: 3,
    reliesOn: ["CORE-017", "DUR-031"],
    appliesTo: allOf(hasPrevious, hasSource),
    check: withOwnStores(racingUpgradesLoseNothing),
  }),
  durabilityMust({
    id: "DUR-038",
    title:
      "If the disk is full or the connection breaks during the first open after an upgrade, a later open has every resource.",
    why: "A migration needs room for a second copy. One that skips a failed batch and then removes the old copy loses that batch.",
    fix: "Let every error of the migration fail the open, before you record the new version or remove the old data.",
    cost: "slow",
    handles: 3,
    reliesOn: ["DUR-002", "DUR-031", "DUR-033"],
    appliesTo: allOf(hasPrevious, hasSource),
    check: withOwnStores(failedUpgradesLoseNothing),
  }),
]);
