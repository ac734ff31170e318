/**
 * Snapshot requirements about a snapshot's contents, the effect of a restore, and concurrent calls.
 */

import { applySamples, assertSamples } from "../../checks/fixtures/apply-manifests.ts";
import { Fixtures } from "../../checks/fixtures/fixtures.ts";
import {
  applyAll,
  applyOtherEncodings,
  applySimilarReferences,
  crashAndRecover,
  crashDuringAtomicRestore,
  deleteMany,
  deleteOne,
  moveToNewStore,
  optional,
  overwriteBuffers,
  readDuringWrites,
  reopen,
  repeat,
  replaceAll,
  restoreLastSnapshot,
  restoreShuffled,
  restoreWhileReading,
  rewriteOne,
  scenario,
  scenarioNeeding,
  takeSnapshot,
  verifyAll,
  writeDuringRestore,
  writeEveryFormat,
  writeRandomly,
} from "../../checks/scenarios/index.ts";
import { paces } from "../../checks/scenarios/pause.ts";
import { isQuick } from "../../stores/check-settings.ts";
import { type Context, withOwnStores } from "../../stores/context.ts";
import { allOf, anyOf, condition } from "../applicability.ts";
import { inSection, snapshotMust } from "../chapters.ts";
import {
  declares,
  hasOwnManifests,
  isDurable,
  supportsRestore,
  supportsSnapshot,
  supportsSnapshotAndRestore,
} from "../conditions.ts";
import type { Requirement } from "../requirement.ts";

export const snapshotRestoreRequirements: readonly Requirement[] = inSection("snapshots", [
  snapshotMust({
    id: "SNAP-004",
    title:
      "Restoring a snapshot into another store gives that store the same resources and the same snapshot.",
    why: "Snapshots are how a store is moved.",
    fix: "Restore the envelopes unchanged, including their formats.",
    appliesTo: supportsSnapshotAndRestore,
    check: scenario(applyAll(), moveToNewStore(), takeSnapshot()),
  }),
  snapshotMust({
    id: "SNAP-005",
    title:
      "A restore replaces the whole store: resources in the snapshot are written, and all others are removed.",
    why: "After a rollback, resources created since the snapshot must not keep running.",
    fix: "Remove resources that are not in the snapshot. A loop of `apply` calls only merges.",
    appliesTo: supportsRestore,
    check: scenario(applyAll(), restoreWhileReading({ count: 6 })),
  }),
  snapshotMust({
    id: "SNAP-006",
    title: "A restore accepts a snapshot's entries in any order.",
    why: "Other implementations and repair tools order entries differently.",
    fix: "Read all entries first. Do not rely on their order to find parents, kinds or duplicates.",
    appliesTo: supportsRestore,
    check: scenario(applyAll(), ...repeat(2, restoreShuffled({ count: 8 }))),
  }),
  snapshotMust({
    id: "SNAP-011",
    title:
      "A resource changed by a restore gets a revision that it never had. Conditional writes with its earlier revisions reject with `conflict`.",
    why: "A client that read before the restore could overwrite the restored content.",
    fix: "Issue new revisions during a restore. Do not take them from the snapshot or reset the counter.",
    appliesTo: supportsRestore,
    check: scenario(
      rewriteOne(),
      optional(takeSnapshot()),
      rewriteOne({ times: 2 }),
      restoreLastSnapshot(),
      deleteOne(),
      restoreLastSnapshot(),
      rewriteOne(),
    ),
  }),
  snapshotMust({
    id: "SNAP-012",
    title:
      "The bytes that `snapshot` returns belong to the caller, and `restore` copies its input. Overwriting either buffer does not affect the store.",
    why: "Callers stream, encrypt and reuse these buffers.",
    fix: "Return a copy from `snapshot`. In `restore`, copy the input before the first `await`.",
    appliesTo: supportsSnapshotAndRestore,
    reliesOn: ["CORE-047", "CORE-048"],
    check: scenario(
      applyAll(),
      overwriteBuffers(),
      takeSnapshot(),
      takeSnapshot(),
      replaceAll(),
      restoreLastSnapshot(),
      takeSnapshot(),
    ),
  }),
  snapshotMust({
    id: "SNAP-014",
    title:
      "After a restore and a reopen, a durable store has exactly the restored resources. Resources from earlier runs do not reappear.",
    why: "A restore that only changes memory is undone by the next restart.",
    fix: "Persist restored and removed resources in the same way as `apply` and `delete`.",
    appliesTo: allOf(supportsRestore, isDurable),
    cost: "basic",
    reliesOn: ["CORE-100"],
    check: withOwnStores(restoresAreStored),
  }),
  snapshotMust({
    id: "SNAP-016",
    title:
      "Every sample manifest reads the same after it is moved to another store through a snapshot.",
    why: "Real manifests must survive a migration.",
    fix: "Compare the sample named in the failure in both stores.",
    appliesTo: supportsSnapshotAndRestore,
    check: samplesTravel,
  }),
  snapshotMust({
    id: "SNAP-019",
    title: "Restoring an empty snapshot empties the store.",
    why: "An empty snapshot is valid, and restoring it is not a no-op.",
    fix: "Do not return early when the snapshot has no entries.",
    appliesTo: supportsRestore,
    check: scenario(applyAll(), restoreLastSnapshot()),
  }),
  snapshotMust({
    id: "SNAP-020",
    title:
      "A snapshot preserves each manifest's format, even if the body would also parse in another format.",
    why: "JSON is valid YAML, so detecting the format after a restore can change it.",
    fix: "Keep the envelope's `format` key.",
    appliesTo: allOf(
      supportsSnapshotAndRestore,
      condition("the backend accepts `yaml`", (...setup) => new Fixtures(...setup).accepts("yaml")),
    ),
    check: scenario(applyAll(), applyOtherEncodings(), moveToNewStore()),
  }),
  snapshotMust({
    id: "SNAP-001",
    title: "The snapshot of an empty store is the empty CBOR array, the single byte 0x80.",
    why: "A backup of an empty store must be valid, and must restore to an empty store.",
    fix: "Return the empty array, not zero bytes.",
    appliesTo: supportsSnapshot,
    check: scenario(takeSnapshot(), rewriteOne(), deleteOne(), takeSnapshot()),
  }),
  snapshotMust({
    id: "SNAP-002",
    title:
      "A snapshot is a deterministically encoded CBOR array of `[ref, envelope]`, ordered by kind, namespace (cluster-scoped first) and name, comparing UTF-8 bytes. Each envelope is what `get` returns as `native`.",
    why: "Snapshots are compared by hash across backends and implementations, which requires one encoding and one order.",
    fix: "Use the SDK's `encodeSnapshot`, which also sorts. CBOR libraries are rarely deterministic by default.",
    appliesTo: supportsSnapshot,
    check: scenario(
      applyAll(),
      writeEveryFormat({ readBy: "reads" }),
      applySimilarReferences({ field: "name", count: 100 }),
      applyOtherEncodings(),
      takeSnapshot(),
    ),
  }),
  snapshotMust({
    id: "SNAP-003",
    title:
      "Stores with the same resources produce identical snapshot bytes, regardless of their history.",
    why: "Replicas compare snapshots to prove that they agree.",
    fix: "Keep revisions, timestamps and insertion order out of the snapshot.",
    appliesTo: supportsSnapshot,
    check: scenario(
      writeRandomly({ times: 20 }),
      takeSnapshot(),
      optional(moveToNewStore()),
      takeSnapshot(),
    ),
  }),
  snapshotMust({
    id: "SNAP-013",
    title:
      'With `restore: "atomic"`, a crash during a restore leaves the complete old state or the complete new state. Once the restore has resolved, it leaves the new state.',
    why: "A machine that crashes during a rollback must not restart with a mixture of two states.",
    fix: 'Write the new state separately and switch to it in one step, such as a transaction or a rename. Or declare `restore: "resumable"`.',
    appliesTo: allOf(supportsRestore, declares("restore", "atomic"), isDurable),
    handles: 6,
    check: scenarioNeeding(
      "crash",
      applyAll(),
      ...repeat(3, crashDuringAtomicRestore({ count: 6 })),
      crashAndRecover(),
    ),
  }),
  snapshotMust({
    id: "SNAP-018",
    title:
      'With `restore: "atomic"`, reads during a restore see the complete old state or the complete new state.',
    why: "A controller that lists a half-restored store deletes objects that only appear to be unneeded.",
    fix: 'Switch reads to the new state in one step after everything is written, or declare `restore: "resumable"`.',
    appliesTo: allOf(supportsRestore, declares("restore", "atomic")),
    reliesOn: ["CONC-007"],
    check: scenario(
      applyAll(),
      restoreWhileReading({ count: 20 }),
      restoreWhileReading({ count: 6 }),
    ),
  }),
  snapshotMust({
    id: "SNAP-015",
    title:
      "A write called during a restore takes effect entirely before or after the restore, and its result is consistent with that order.",
    why: "Otherwise the restore can discard a write that was acknowledged as coming after it.",
    fix: "Make a restore exclude writes: earlier writes finish first, and later writes wait.",
    appliesTo: supportsRestore,
    cost: "slow",
    reliesOn: ["CORE-060", "CORE-040"],
    check: scenario(...paces.flatMap((pace) => repeat(2, writeDuringRestore({ pace })))),
  }),
  snapshotMust({
    id: "SNAP-017",
    title:
      'A snapshot taken during writes shows a single point in time: for the whole store with `snapshot: "consistent"`, and for each kind with `"per-kind"`.',
    why: "A backup that mixes two points in time can refer to resources that it does not contain.",
    fix: 'Take the snapshot from an immutable view or in one read transaction, or declare `snapshot: "per-kind"`.',
    appliesTo: allOf(supportsSnapshot, anyOf(declares("kinds", "any"), hasOwnManifests())),
    check: scenario(applyAll(), ...repeat(2, readDuringWrites({ verb: "snapshot", reads: 4 }))),
  }),
]);

async function samplesTravel(context: Context): Promise<void> {
  if (!context.samples.some(({ format }) => context.capabilities.formats.includes(format)))
    context.skip("the subject has no sample in a format of the backend");
  const samples = await applySamples(context, !isQuick(context.size));
  const { backend } = await context.openAnother();
  await backend.restore(await context.backend.snapshot());
  await assertSamples(backend, samples, " in the other store");
}

async function restoresAreStored(context: Context): Promise<void> {
  // An atomic restore is one large transaction, or a new file that later writes go to.
  const count = context.capabilities.restore === "atomic" && context.size !== "minimal" ? 130 : 2;
  await scenarioNeeding(
    "reopen",
    applyAll(),
    reopen(),
    restoreWhileReading({ count: 6 }),
    reopen(),
    verifyAll(),
    restoreShuffled({ count }),
    deleteMany({ count }),
    reopen(),
    verifyAll(),
    // An empty restore after another shows what a driver has kept from the first.
    restoreShuffled({ count: 2 }),
    restoreLastSnapshot(),
    reopen(),
  )(context);
}
