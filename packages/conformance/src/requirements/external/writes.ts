/** External requirements: reads, watches and writes while other clients write to the system. */

import {
  alternateWithExternalWrites,
  applyAll,
  applyMany,
  changeAndRevertExternally,
  compactWhileDisconnected,
  createExternallyDuringRestore,
  floodExternally,
  forbidResets,
  moveToNewStore,
  optional,
  repeat,
  restoreWhileReading,
  resumeFromEachEvent,
  resumeSavedCursors,
  rewriteOne,
  saveListCursors,
  scenario,
  scenarioNeeding,
  stallReaders,
  takeSnapshot,
  throughRelay,
  verifyAll,
  waitForLateEffects,
  watchAll,
  writeAfterExternalChange,
  writeAlongsideExternalClient,
  writeExternally,
  writeExternallyUnseen,
  writeWithStaleRevision,
} from "../../checks/scenarios/index.ts";
import { allOf } from "../applicability.ts";
import { externalMust, inSection, mustOf } from "../chapters.ts";
import {
  declares,
  hasHook,
  supportsAnyPrecondition,
  supportsRestore,
  supportsSnapshotAndRestore,
  supportsWatch,
} from "../conditions.ts";
import type { Requirement } from "../requirement.ts";

export const externalWriteRequirements: readonly Requirement[] = inSection("external writes", [
  externalMust({
    id: "EXT-008",
    title:
      "A conditional write rejects with `conflict` and changes nothing if another client has since replaced (even with the same bytes), removed or created the resource, whether or not the handle has seen that change. A delete of a removed resource may reject with `not_found`. A write with the new revision succeeds.",
    why: "Preconditions exist for competing writers. Checking only the handle's cache lets a stale writer win.",
    fix: "Compare in the system, in the same operation that writes: a transaction condition, a `resourceVersion` or a check-and-set index.",
    cost: "basic",
    reliesOn: ["CORE-044", "CORE-045", "CORE-082", "CORE-018"],
    check: scenarioNeeding("outside", writeWithStaleRevision()),
    appliesTo: supportsAnyPrecondition,
  }),
  externalMust({
    id: "EXT-009",
    title:
      "The results of `apply` and `delete` (`created`, `replaced`, `unchanged`, `not_found`) reflect other clients' writes: immediately if `reads` is `linearizable`, otherwise eventually.",
    why: "A caller that receives `unchanged` believes that its manifest is in effect.",
    fix: "Check the system before rejecting a write or reporting it as unchanged. Make the write conditional on the state that you checked.",
    reliesOn: ["CORE-080"],
    check: scenarioNeeding("outside", writeAfterExternalChange()),
  }),
  externalMust({
    id: "EXT-010",
    title:
      "Once a handle's write is acknowledged, no later read or event shows an older change by another client.",
    why: "Otherwise a reader ends up with the state from before a write that succeeded.",
    fix: "Apply changes only in the system's order, and resolve a write when its own change arrives in the stream.",
    check: scenarioNeeding(
      "outside",
      watchAll(),
      alternateWithExternalWrites({ times: 8 }),
      stallReaders(),
      alternateWithExternalWrites({ times: 8 }),
      waitForLateEffects(),
    ),
    appliesTo: supportsWatch,
  }),
  externalMust({
    id: "EXT-011",
    title:
      "A restore also replaces what other clients wrote. Their writes during the restore may or may not remain, and may be refused with a retryable `unavailable` until it ends. A watch receives a `reset` and ends up with the state that `list` returns.",
    why: "A restore that keeps other clients' additions produces a state that was never backed up.",
    fix: "Compare the snapshot with the system's current contents, not with what the handle loaded when it opened. If a restore keeps other writers out, let them in before it resolves.",
    cost: "basic",
    reliesOn: ["EXT-001", "EXT-004"],
    check: scenarioNeeding(
      "outside",
      watchAll(),
      writeExternally({ count: 6 }),
      restoreWhileReading({ count: 3 }),
      optional(createExternallyDuringRestore({ count: 6 })),
      writeExternally({ count: 3 }),
    ),
    appliesTo: allOf(supportsWatch, supportsRestore),
  }),
  externalMust({
    id: "EXT-001",
    title:
      "`get`, `list` and `resourceCount` show what other clients create, replace and remove: immediately if `reads` is `linearizable`, otherwise eventually.",
    why: "A controller that sees only its own writes works against every other client.",
    fix: "Follow the system's changes. For linearizable reads, get the system's current position before each read and wait for it (a Driver's `sync`).",
    cost: "basic",
    check: scenarioNeeding(
      "outside",
      ...repeat(3, writeExternally({ count: 8 })),
      floodExternally({ count: 60 }),
    ),
  }),
  externalMust({
    id: "EXT-002",
    title:
      "A resource that another client changes or recreates gets a revision that it never had. `get`, `list` and watches all show that revision.",
    why: "If the revision stays or repeats, a client can overwrite a change that it never saw.",
    fix: "Use the system's own version, such as a modify index or resourceVersion. A per-resource counter restarts when the resource is recreated.",
    cost: "basic",
    reliesOn: ["EXT-001", "EXT-004"],
    check: scenarioNeeding(
      "outside",
      watchAll(),
      ...repeat(3, writeExternally({ count: 12 })),
      changeAndRevertExternally(),
    ),
    appliesTo: supportsWatch,
  }),
  externalMust({
    id: "EXT-003",
    title:
      "A snapshot includes other clients' writes, and restoring it into another store reproduces them.",
    why: "A backup that omits other clients' writes loses them.",
    fix: "Build the snapshot from the state that reads show, not from this handle's own writes.",
    handles: 3,
    reliesOn: ["EXT-001", "EXT-004"],
    check: scenarioNeeding(
      "outside",
      takeSnapshot(),
      writeExternally({ count: 6 }),
      takeSnapshot(),
      moveToNewStore(),
    ),
    appliesTo: supportsSnapshotAndRestore,
  }),
  externalMust({
    id: "EXT-004",
    title:
      "Watches deliver other clients' creates, replaces and deletes as `added`, `modified` and `deleted`, with the body. `deleted` has the last body and revision.",
    why: "A controller cannot react to changes that its watch does not deliver.",
    fix: "Choose `added` or `modified` from the previous state. Keep the last body for `deleted`, because many systems report only the name.",
    check: scenarioNeeding(
      "outside",
      applyAll(),
      watchAll(),
      ...repeat(2, writeExternally({ count: 12 })),
    ),
    appliesTo: supportsWatch,
  }),
  externalMust({
    id: "EXT-005",
    title:
      "While the handle and other clients write different resources, a watch delivers one event per write, and its reader ends up with the state that `list` returns.",
    why: "If an event is lost under load, the reader stays wrong until that resource changes again.",
    fix: "Feed watches from one change stream that includes the handle's own writes. A change emitted by both the write and the stream arrives twice.",
    cost: "basic",
    check: scenarioNeeding(
      "outside",
      forbidResets(),
      watchAll(),
      ...repeat(2, writeAlongsideExternalClient({ count: 15 })),
    ),
    appliesTo: supportsWatch,
  }),
  externalMust({
    id: "EXT-006",
    title:
      "Other clients' changes reach only the watches on their kind and namespace, in the format that each watch requested.",
    why: "Otherwise a watch on one tenant's namespace shows another tenant's resources.",
    fix: "Apply the same filtering and translation to external changes as to the handle's own writes.",
    check: scenarioNeeding(
      "outside",
      watchAll({ formats: 3 }),
      floodExternally({ count: 8 }),
      writeExternally({ count: 12 }),
    ),
    appliesTo: supportsWatch,
  }),
  externalMust({
    id: "EXT-007",
    title:
      "A watch resumed from the cursor of a list or event delivers other clients' changes after that cursor, and none from before it.",
    why: "A reader that resumes after a pause must see what other clients did during the pause.",
    fix: "Put all changes in one ordered history and derive cursors from it. Send a `reset` if that part of the history is gone.",
    check: scenarioNeeding(
      "outside",
      forbidResets(),
      applyAll(),
      saveListCursors(),
      watchAll(),
      writeExternally({ count: 8 }),
      rewriteOne(),
      resumeSavedCursors({ count: 2 }),
      resumeFromEachEvent(),
    ),
    appliesTo: allOf(supportsWatch, declares("resume", true)),
  }),
  externalMust({
    id: "EXT-015",
    title:
      "If the system discards its change history while a handle is behind or disconnected, the handle still shows every change afterwards. Its watches deliver those changes, reset, or reject with `unavailable`, `timeout` or, with a warning, `internal`.",
    why: "A trimmed log or stream often continues silently from its oldest remaining entry, which leaves the handle's cache wrong permanently.",
    fix: 'In `changes`, check that the history still reaches back to `from`. If it does not, yield a `{ type: "gap" }` event, so that the SDK reloads.',
    appliesTo: hasHook("compact"),
    handles: 3,
    cost: "basic",
    reliesOn: ["DUR-025", "EXT-014"],
    check: throughRelay(
      scenarioNeeding(
        "outside",
        applyAll(),
        optional(watchAll()),
        ...[2, 12, 40].flatMap((externalWrites) => [
          compactWhileDisconnected({ externalWrites }),
          verifyAll(),
        ]),
      ),
    ),
  }),
  // The profile's own condition is the opposite of this one.
  mustOf("external")({
    id: "EXT-012",
    title:
      "With `externalWrites: false`, the reads and watches of an open store show only its own writes, whatever other clients do to the system.",
    why: "If reads show changes that watches do not deliver, callers get two different views of the store.",
    fix: "Serve reads and watches from the same state, or follow the system and declare `externalWrites`.",
    appliesTo: allOf(declares("externalWrites", false), hasHook("outside"), supportsWatch),
    check: scenario(
      forbidResets(),
      applyAll(),
      watchAll(),
      writeExternallyUnseen(),
      verifyAll(),
      applyMany(),
    ),
  }),
]);
