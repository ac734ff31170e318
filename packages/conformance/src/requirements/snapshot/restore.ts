/** SNAP: what a snapshot is, what a restore does, and what others see of both. */

import type { CheckContext } from "../../runner/check-context.ts";
import { applySamples, assertSamples } from "../../fixtures/apply-manifests.ts";
import { isQuickLook } from "../../runner/check-settings.ts";
import { Fixtures } from "../../fixtures/fixtures.ts";
import {
  alike,
  beside,
  climb,
  endRestoring,
  everyFormat,
  fall,
  fill,
  kill,
  move,
  overwrite,
  respell,
  restart,
  restore,
  rollBack,
  scripted,
  scriptedWith,
  shorten,
  shuffle,
  snapshot,
  straddle,
  times,
  write,
} from "../../scenarios/index.ts";
import { paces } from "../../scenarios/pause.ts";
import { snapshotMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { doesBoth, restores, snapshots } from "../../fixtures/snapshot-claims.ts";
import { bringsOwn } from "../takes-anything.ts";

export const snapshotRestoreRequirements: readonly Requirement[] = [
  snapshotMust({
    id: "SNAP-004",
    title:
      "A snapshot restored into another store gives it the same resources, and the same snapshot.",
    why: "It is what snapshots are for: moving a store.",
    fix: "Restore the envelopes as they are, formats included.",
    appliesTo: doesBoth,
    check: scripted(fill, move, snapshot),
  }),
  snapshotMust({
    id: "SNAP-005",
    title:
      "A restore replaces everything: what the snapshot lacks is gone, what it has otherwise is as the snapshot has it.",
    why: "After a rollback, resources that were made since must not go on running.",
    fix: "Remove what the snapshot lacks; a loop of `apply` merges.",
    appliesTo: restores,
    check: scripted(fill, [restore, 6]),
  }),
  snapshotMust({
    id: "SNAP-006",
    title: "A restore accepts the entries in any order.",
    why: "Other writers, and people who repair a snapshot, order otherwise.",
    fix: "Read all entries first; do not rely on their order for parents, kinds or duplicates.",
    appliesTo: restores,
    check: scripted(fill, ...times(2, [shuffle, 8])),
  }),
  snapshotMust({
    id: "SNAP-011",
    title:
      "A resource that a restore changes gets a revision that it never had; every one from before is `conflict` from then on.",
    why: "A client that read before the restore would overwrite what the restore brought back.",
    fix: "Mint revisions in the restore; take none from the snapshot and set no counter back.",
    appliesTo: restores,
    check: scripted(climb, snapshot, [climb, 2], rollBack, fall, rollBack, climb),
  }),
  snapshotMust({
    id: "SNAP-012",
    title:
      "The bytes that `snapshot` returns are the caller's, and those that `restore` is given are copied: overwriting them changes nothing.",
    why: "Callers stream, encrypt and reuse these buffers.",
    fix: "Return a copy, and copy what comes in before the first `await`.",
    appliesTo: doesBoth,
    check: scripted(fill, overwrite, snapshot, snapshot, shorten, rollBack, snapshot),
  }),
  snapshotMust({
    id: "SNAP-014",
    title:
      "What a restore has left is there after the store is opened anew, and nothing else: not what is older than an earlier opening either.",
    why: "A restore that lives in memory only is undone by the next restart.",
    fix: "Send what is restored, and what is removed, through the same writes as `apply` and `delete`.",
    appliesTo: (capabilities) => restores(capabilities) && capabilities.durability !== "none",
    check: scriptedWith("reopen", fill, restart, [restore, 6], restart),
  }),
  snapshotMust({
    id: "SNAP-016",
    title:
      "Every sample manifest travels through a snapshot into another store and reads the same there.",
    why: "Manifests as people write them must survive the move.",
    fix: "Compare the sample that the message names on both sides.",
    appliesTo: doesBoth,
    check: samplesTravel,
  }),
  snapshotMust({
    id: "SNAP-019",
    title: "Restoring an empty snapshot empties the store.",
    why: 'An empty snapshot is a legal one, and "nothing to do" is the wrong answer to it.',
    fix: "Do not return early on zero entries.",
    appliesTo: restores,
    check: scripted(fill, rollBack),
  }),
  snapshotMust({
    id: "SNAP-020",
    title:
      "A snapshot keeps the format of each manifest: what was applied in one format reads as that in the other store, even if it would parse as another.",
    why: "JSON is YAML as well; guessing anew after a restore turns one into the other.",
    fix: "Keep the envelope's `format` key.",
    appliesTo: (...setup) => doesBoth(setup[0]) && new Fixtures(...setup).takes("yaml"),
    check: scripted(fill, respell, move),
  }),
  snapshotMust({
    id: "SNAP-001",
    title: "The snapshot of an empty store is the empty CBOR array, the byte 80.",
    why: "A backup of an empty store is still a backup, and must restore to nothing.",
    fix: "Write the empty array rather than no bytes.",
    appliesTo: snapshots,
    check: scripted(snapshot, climb, fall, snapshot),
  }),
  snapshotMust({
    id: "SNAP-002",
    title:
      "A snapshot is a CBOR array of `[ref, envelope]` in deterministic encoding, ordered by kind, namespace (none first) and name, each by its UTF-8 bytes; its envelopes are what `get` returns as `native`.",
    why: "Snapshots are compared by their hash across backends and implementations, which takes one encoding and one order.",
    fix: "Use the SDK's `encodeSnapshot`, which sorts; a CBOR library's defaults are seldom deterministic.",
    appliesTo: snapshots,
    check: scripted(fill, everyFormat("reads"), [alike("name"), 100], respell, snapshot),
  }),
  snapshotMust({
    id: "SNAP-003",
    title: "Stores with the same resources give the same snapshot bytes, whatever happened before.",
    why: "Replicas prove that they agree by equal snapshots, and revisions or times in one break that.",
    fix: "Leave revisions, timestamps and the order of insertion out of it.",
    appliesTo: snapshots,
    check: scripted([write, 20], snapshot, move, snapshot),
  }),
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

async function samplesTravel(context: CheckContext): Promise<void> {
  if (!context.samples.some(({ format }) => context.capabilities.formats.includes(format)))
    context.skip("the subject has no sample in a format of the backend");
  const samples = await applySamples(context, !isQuickLook(context.lives));
  const { backend } = await context.openAnother();
  await backend.restore(await context.backend.snapshot());
  await assertSamples(backend, samples, " in the other store");
}
