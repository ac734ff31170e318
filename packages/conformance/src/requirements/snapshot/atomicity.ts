/** SNAP: what writers, readers and a sudden end see of snapshots and restores. */

import {
  beside,
  endRestoring,
  fill,
  kill,
  restore,
  scripted,
  scriptedWith,
  straddle,
  times,
} from "../../harness/lives/index.ts";
import { paces } from "../../harness/lives/pause.ts";
import { snapshotMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { restores, snapshots } from "../../harness/snapshot-claims.ts";
import { bringsOwn } from "../takes-anything.ts";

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
  snapshotMust({
    id: "SNAP-015",
    title:
      "A write that is issued while a restore runs takes effect before it or after it, and its result tells which.",
    why: "A write that a restore swallows was acknowledged and is gone.",
    fix: "Let restore exclude writes: those before it end first, those after it wait.",
    appliesTo: restores,
    check: scripted(...paces.flatMap((pace) => times(2, straddle(pace)))),
  }),
  snapshotMust({
    id: "SNAP-017",
    title:
      "A snapshot that is taken while writes run shows one instant: of the whole store where `snapshot` is `consistent`, of each kind where it is `per-kind`.",
    why: "A backup that mixes two moments can hold a reference to what it lacks.",
    fix: 'Snapshot from an immutable view or within one read transaction, or claim `snapshot: "per-kind"`.',
    appliesTo: (...setup) => snapshots(setup[0]) && (setup[0].kinds === "any" || bringsOwn(setup)),
    check: scripted(fill, ...times(2, [beside("snapshot"), 4])),
  }),
];
