/** Durability requirements about a store's files. They need no hook but `reopen`. */

import { withOwnStores } from "../../../stores/context.ts";
import { hasProcessGroups } from "../../../subject/program/process-signals.ts";
import { allOf, condition } from "../../applicability.ts";
import { durabilityMust, durabilityShould, inSection } from "../../chapters.ts";
import { hasHook, hasSource } from "../../conditions.ts";
import type { Requirement } from "../../requirement.ts";
import { damageIsNotMadeWorse } from "./damaged-files.ts";
import { fullDiskLosesNothing, writesResumeWithRoom } from "./full-disk.ts";
import { killsLoseNothing } from "./kills.ts";

const mayHaveFiles = allOf(
  hasHook("reopen"),
  condition("the subject has no `endpoint`", (_, { endpoint }) => endpoint === undefined),
  hasSource,
  condition("the platform is not Windows", () => hasProcessGroups),
);

export const fileRequirements: readonly Requirement[] = inSection("corruption", [
  durabilityMust({
    id: "DUR-026",
    title:
      "A store keeps every acknowledged write, and takes new ones, if its process is killed at any change of its files: while it opens, writes, is idle or closes. After a kill during its creation, it may refuse to open, but keeps the writes that it accepts.",
    why: "Libraries compact and save their files at times of their own, and a kill in the middle of that can lose the whole store.",
    fix: "Never empty, rewrite or remove the only copy of the data. Write a new file and rename it over the old one, as `replaceFile` from `@engenho/sdk/files` does. When the store opens, remove the lock files and temporary files of a dead process.",
    cost: "slow",
    reliesOn: ["CORE-100", "CORE-102", "CORE-103", "DUR-001", "DUR-002"],
    appliesTo: mayHaveFiles,
    check: withOwnStores(killsLoseNothing),
  }),
  durabilityMust({
    id: "DUR-027",
    title:
      "If a damaged file costs a store more than three quarters of its resources, or a small missing file costs it all of them, the store either reports an error each time it is opened and listed, or keeps what is left of its files. A write that it accepts after dropping the torn end of a file survives a reopen.",
    why: "A store that takes a damaged file for a new store overwrites data that could have been recovered, and its clients see no error.",
    fix: "Start empty only if no file of the store holds data. If one cannot be read or parsed, or an index is missing, refuse to open. Check whether your library hides such errors. Cut off exactly the torn record before you append to a log.",
    cost: "slow",
    reliesOn: ["CORE-100"],
    appliesTo: mayHaveFiles,
    check: withOwnStores(damageIsNotMadeWorse),
  }),
  durabilityMust({
    id: "DUR-028",
    title:
      "After the disk has refused writes or new files, or has cut writes short, a store opens with every acknowledged write, including those made once there was room again. An apply or delete that failed has happened completely or not at all. A restore that resolved is complete, and one that failed has left each resource old or new.",
    why: "Disks and quotas fill up. A store that takes a short write for a whole one replaces good data with half a file.",
    fix: "Let every error of a write or a restore reach the caller. `write` may take fewer bytes than it was given, so use `writeFile`, or `replaceFile` from `@engenho/sdk/files`. Rename a file into place only when it is complete, and cut a failed append off again. If you cannot, as with LevelDB, throw `StoreFailedError` after a failed write, so that no write lands behind it.",
    cost: "slow",
    reliesOn: ["CORE-100", "SNAP-014", "DUR-001", "DUR-026"],
    appliesTo: mayHaveFiles,
    check: withOwnStores(fullDiskLosesNothing),
  }),
  durabilityShould({
    id: "DUR-029",
    title:
      "When a full disk has room again, an open store takes writes again, or reports that it has failed.",
    why: "A store that refuses every write and calls itself healthy is never restarted.",
    fix: "Do not keep the error of one write for the next. If your engine refuses all writes until it is reopened, throw `StoreFailedError`.",
    cost: "slow",
    reliesOn: ["CORE-100"],
    appliesTo: mayHaveFiles,
    check: withOwnStores(writesResumeWithRoom),
  }),
]);
