/** SNAP: what a sudden end and readers see of a restore. */

import {
  endRestoring,
  fill,
  kill,
  restore,
  scripted,
  scriptedWith,
  times,
} from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { restores } from "../../harness/snapshot-claims.ts";
import { snapshotMust } from "./must.ts";

export const snapshotAtomicityRequirements: readonly Requirement[] = [
  snapshotMust({
    id: "SNAP-013",
    title:
      "Where `restore` is `atomic`, a sudden end of the process leaves the state before the restore or the one after it, never a mixture; once the restore has resolved, the one after it.",
    why: "A machine that dies during a rollback must not come back as a mixture of two states.",
    fix: 'Write the new state aside and switch by one step (a transaction, a rename), or claim `restore: "resumable"`.',
    appliesTo: (capabilities) =>
      restores(capabilities) &&
      capabilities.restore === "atomic" &&
      capabilities.durability !== "none",
    check: scriptedWith("crash", fill, ...times(3, [endRestoring, 6]), kill),
  }),
  snapshotMust({
    id: "SNAP-018",
    title:
      "Where `restore` is `atomic`, readers see the state before the restore or the one after it while it runs, never a mixture.",
    why: "A controller that lists in the middle of a restore would delete what seems to be superfluous.",
    fix: 'Swap what reads use in one step after everything is written, or claim `restore: "resumable"`.',
    appliesTo: (capabilities) => restores(capabilities) && capabilities.restore === "atomic",
    check: scripted(fill, [restore, 20], [restore, 6]),
  }),
];
