/**
 * Watch requirements about what a watch delivers: the initial state, live events, resuming and
 * resets.
 */

import { Fixtures } from "../../checks/fixtures/fixtures.ts";
import {
  applyAll,
  applyMany,
  applySimilarReferences,
  compactHistory,
  crashAtEachEvent,
  deleteMany,
  deleteOne,
  fallBehindRepeatedly,
  fillWatchBuffer,
  forbidResets,
  makeInvalidCalls,
  openManyWatches,
  optional,
  overwriteBuffers,
  readDuringWrites,
  readFasterThanWriter,
  reapplyAll,
  refillBufferAfterReset,
  reopen,
  repeat,
  replaceAll,
  restoreExpectingOneReset,
  resumeCursorsOfEarlierRun,
  resumeExpectingReset,
  resumeFromEachEvent,
  resumeSavedCursors,
  revertAndRecreate,
  rewriteOne,
  saveListCursors,
  scenario,
  scenarioNeeding,
  swapOnlyResource,
  switchToNewStore,
  translateTrickyStrings,
  verifyAll,
  watchAll,
  writeEveryFormat,
  writeOutsideWatchScope,
  writeRandomly,
  writeSameNameEverywhere,
  writeWithoutWaiting,
} from "../../checks/scenarios/index.ts";
import { allOf, condition } from "../applicability.ts";
import { inSection, watchMust, watchShould } from "../chapters.ts";
import {
  acceptsAnything,
  declares,
  hasHook,
  hasVerb,
  isDurable,
  supportsRestore,
} from "../conditions.ts";
import type { Requirement } from "../requirement.ts";

export const watchLiveRequirements: readonly Requirement[] = inSection("watch", [
  watchMust({
    id: "WATCH-003",
    title:
      "A create, a replace and a delete are delivered as `added`, `modified` and `deleted`, with the write's reference, body and revision.",
    why: "Readers act on the event type. A wrong type makes them create what exists or keep what was deleted.",
    fix: "Derive the type from what was stored before the write. Use the body and revision of the write itself.",
    cost: "basic",
    check: scenario(forbidResets(), watchAll(), revertAndRecreate(), applyAll()),
  }),
  watchMust({
    id: "WATCH-004",
    title: "A `deleted` event has the last body and revision that the resource had.",
    why: "Cleanup code needs the deleted resource's finalizers, address or owner.",
    fix: "Keep the removed entry, and send it with its own revision.",
    check: scenario(applyAll(), watchAll(), replaceAll(), deleteMany({ count: 9 })),
  }),
  watchMust({
    id: "WATCH-005",
    title: "An `apply` that returns `unchanged` produces no event.",
    why: "Events without a change cause reconcile loops that never settle.",
    fix: "Notify watches after comparing the bytes, and only if something was written.",
    check: scenario(forbidResets(), applyAll(), watchAll(), reapplyAll(), replaceAll()),
  }),
  watchMust({
    id: "WATCH-006",
    title: "A rejected write produces no event.",
    why: "A reader would act on a state that never existed.",
    fix: "Notify watches when the system confirms the write, not when the write is attempted.",
    check: scenario(forbidResets(), watchAll(), makeInvalidCalls(), replaceAll()),
  }),
  watchMust({
    id: "WATCH-012",
    title: "The events for one resource arrive in write order, one for each write.",
    why: "Out-of-order events leave a reader with an old version permanently.",
    fix: "Emit events where writes are ordered, with no `await` between the write and the event.",
    check: scenario(
      watchAll(),
      revertAndRecreate(),
      writeWithoutWaiting({ count: 20 }),
      fallBehindRepeatedly({ bufferLimit: 3, times: 3 }),
    ),
  }),
  watchMust({
    id: "WATCH-013",
    title: "When several watches are open, each receives every event.",
    why: "Each controller on a store needs every change.",
    fix: "Give each watch its own queue. Readers of a shared queue take events from each other.",
    check: scenario(forbidResets(), openManyWatches({ count: 50 })),
  }),
  watchMust({
    id: "WATCH-033",
    title:
      "A resource that is deleted and recreated is delivered as `deleted` and then `added`, with a new revision.",
    why: "A recreated resource is a different object, with its own owner, address and history.",
    fix: "Do not merge queued events by reference, and issue a new revision for each creation.",
    check: scenario(forbidResets(), watchAll(), rewriteOne(), deleteOne(), rewriteOne()),
  }),
  watchMust({
    id: "WATCH-001",
    title:
      "A watch first delivers the current state as `added` events in list order, followed by a bookmark.",
    why: "A reader builds its copy from the initial state, and starts work when the bookmark says that the copy is complete.",
    fix: "Read the state and subscribe to changes atomically. Deliver the state in list order, then the bookmark.",
    check: scenario(forbidResets(), applyAll(), applyMany({ count: 12 }), watchAll()),
  }),
  watchMust({
    id: "WATCH-002",
    title: "A watch that matches no resources delivers a bookmark immediately.",
    why: "Controllers wait for the first bookmark. Without one, they never start for a kind that has no resources.",
    fix: "Send the bookmark even when the initial state is empty.",
    check: scenario(forbidResets(), watchAll(), swapOnlyResource(), watchAll()),
  }),
  watchMust({
    id: "WATCH-011",
    title:
      "There is no gap and no duplicate between the initial state and the live events, even if writes are in flight when the watch opens.",
    why: "A gap is a change that is never processed. A duplicate is processed twice.",
    fix: "Read the state and subscribe in one synchronous step. Or subscribe first, and drop events that the state already includes.",
    check: scenario(forbidResets(), applyAll(), readDuringWrites({ verb: "watch", reads: 3 })),
  }),
  watchMust({
    id: "WATCH-027",
    title:
      "The bodies that a watch delivers belong to the reader: overwriting one affects neither the store nor other watches.",
    why: "A reader that modifies a body in place would change what every other reader sees.",
    fix: "Copy the body for each event and each watch.",
    reliesOn: ["CORE-047", "CORE-048"],
    check: scenario(
      applyAll(),
      overwriteBuffers(),
      watchAll({ formats: 4 }),
      watchAll({ formats: 4 }),
      replaceAll(),
      deleteMany({ count: 3 }),
    ),
  }),
  watchMust({
    id: "WATCH-028",
    title:
      "Once an event has been delivered, `get` returns the state in that event or a newer one.",
    why: "Controllers read a resource when they are notified of it. If they see the old state, they undo the change.",
    fix: "Update the state that serves reads before you notify watches.",
    check: scenario(
      forbidResets(),
      watchAll(),
      // The readers must catch up in between: after the delete, every get is right.
      ...repeat(2, rewriteOne({ times: 5 }), verifyAll()),
      deleteOne(),
    ),
    appliesTo: hasVerb("get"),
  }),
  watchMust({
    id: "WATCH-030",
    title:
      "In a durable store, an event is delivered only after its change would survive a crash of the process.",
    why: "Otherwise a reader acts on a change that a restart undoes.",
    fix: "Notify watches once the write is as durable as declared, not while it is buffered.",
    check: scenarioNeeding("crash", crashAtEachEvent()),
    appliesTo: isDurable,
  }),
  watchMust({
    id: "WATCH-007",
    title:
      "Event bodies are in the format that the watch requested: in the initial state, in live events and in `deleted` events.",
    why: "A reader that requests JSON parses every event as JSON.",
    fix: "Render all events with one function. `deleted` events are the most often forgotten.",
    check: scenario(writeEveryFormat({ readBy: "watches" }), optional(translateTrickyStrings())),
    appliesTo: condition(
      "a kind supports `yaml` and `json`",
      (...setup) => new Fixtures(...setup).kindIn("yaml", "json") !== undefined,
    ),
  }),
  watchMust({
    id: "WATCH-008",
    title:
      "A resource that cannot be translated to the watch's format is delivered in its own format, with `format` set accordingly.",
    why: "Dropping an event that cannot be translated leaves a gap.",
    fix: "Fall back to the stored format, and set the resource's `format` to it.",
    check: scenario(writeEveryFormat({ readBy: "watches" })),
    appliesTo: allOf(
      acceptsAnything("native"),
      condition("`formats` has another format", ({ formats }) => formats.length > 1),
    ),
  }),
  watchMust({
    id: "WATCH-009",
    title:
      "A watch on a kind and namespace delivers nothing from other kinds or namespaces, however similar the names are.",
    why: "A watch for one tenant must not show another tenant's resources.",
    fix: "Compare the kind and the namespace for equality, not by prefix or pattern.",
    check: scenario(
      applyAll(),
      watchAll(),
      optional(applySimilarReferences({ field: "namespace", count: 15 })),
      optional(applySimilarReferences({ field: "kind", count: 15 })),
      replaceAll(),
    ),
  }),
  watchMust({
    id: "WATCH-010",
    title:
      "A watch without a namespace delivers resources from all namespaces and cluster-scoped resources.",
    why: "A cluster-wide controller must see every resource of its kind.",
    fix: "Make a watch without a namespace match everything, in the initial state and in live events.",
    check: scenario(applyAll(), watchAll(), writeSameNameEverywhere()),
  }),
  watchMust({
    id: "WATCH-014",
    title:
      "A watch resumed from a list's cursor delivers exactly the changes after that list, then a bookmark, then live events.",
    why: "Every informer starts with a list followed by a watch, and must miss nothing between them.",
    fix: "Make the list's cursor identify the point at which its items were read, and replay the change log from there.",
    check: scenario(
      forbidResets(),
      applyAll(),
      rewriteOne(),
      saveListCursors(),
      deleteOne(),
      writeSameNameEverywhere(),
      resumeSavedCursors({ count: 2 }),
      resumeSavedCursors({ count: 2 }),
    ),
    appliesTo: declares("resume", true),
  }),
  watchMust({
    id: "WATCH-015",
    title:
      "A watch resumed from an event's cursor delivers the changes after that event, but not the event itself.",
    why: "A reader resumes from its last event after a disconnect, and would process that event twice.",
    fix: "Replay changes whose position is greater than the cursor's, not greater or equal.",
    check: scenario(
      forbidResets(),
      watchAll(),
      applyMany({ count: 3 }),
      rewriteOne({ times: 2 }),
      deleteOne(),
      resumeFromEachEvent(),
    ),
    appliesTo: declares("resume", true),
  }),
  watchMust({
    id: "WATCH-016",
    title:
      "A watch resumed from a bookmark's cursor delivers exactly the changes after that bookmark.",
    why: "Bookmarks let an idle watch resume cheaply.",
    fix: "Give a bookmark the cursor of the last change delivered before it.",
    check: scenario(
      forbidResets(),
      applyMany({ count: 2 }),
      watchAll(),
      resumeFromEachEvent(),
      rewriteOne(),
      resumeFromEachEvent(),
    ),
    appliesTo: declares("resume", true),
  }),
  watchMust({
    id: "WATCH-017",
    title:
      "A watch resumed from an unknown cursor starts with a `reset`, the full current state and a bookmark.",
    why: "With an unknown cursor, the reader may have missed changes. Continuing from the present would hide that.",
    fix: "Check that the cursor belongs to this store and is still in the change log. If not, send a reset and the state.",
    check: scenario(
      writeRandomly({ times: 5 }),
      applyMany({ count: 2 }),
      resumeExpectingReset({ cursors: ["no such cursor", "-1", "\u{1f4d6}\n", "9".repeat(4_000)] }),
    ),
  }),
  watchMust({
    id: "WATCH-018",
    title:
      "With `resume: false`, a watch resumed from any cursor starts with a `reset`, the full current state and a bookmark.",
    why: "A backend that cannot resume must tell the reader, not skip the missed changes.",
    fix: "Respond to every `since` with a reset, the state and a bookmark.",
    check: scenario(
      writeRandomly({ times: 5 }),
      watchAll(),
      applyMany({ count: 2 }),
      saveListCursors(),
      resumeExpectingReset(),
    ),
    appliesTo: declares("resume", false),
  }),
  watchMust({
    id: "WATCH-031",
    title:
      "In a durable store, a watch resumed from a cursor issued before a reopen delivers the missed changes, or a `reset` and the current state. It never leaves a gap.",
    why: "Readers outlive restarts of the store, and a silent gap is worse than a reset.",
    fix: "Put an identifier of the current run in every cursor. Unless the change log is persistent, answer other runs' cursors with a reset.",
    reliesOn: ["CORE-100"],
    check: scenarioNeeding(
      "reopen",
      rewriteOne(),
      saveListCursors(),
      applyMany({ count: 4 }),
      reopen(),
      rewriteOne({ times: 8 }),
      resumeSavedCursors({ count: 2 }),
    ),
    appliesTo: isDurable,
  }),
  watchMust({
    id: "WATCH-032",
    title:
      "The bookmark after the initial state precedes every live event. A watch resumed from its cursor delivers all those events, however late the bookmark was read.",
    why: "If a bookmark's cursor is ahead of undelivered events, a reader that resumes from it misses them.",
    fix: "Set the bookmark's cursor when the state is read, not when the bookmark is delivered.",
    check: scenario(
      forbidResets(),
      fillWatchBuffer({ excess: 0, bufferLimit: 8 }),
      forbidResets(),
      resumeFromEachEvent(),
    ),
    appliesTo: declares("resume", true),
  }),
  watchMust({
    id: "WATCH-035",
    title:
      "A watch resumed from the cursor of an `added` event in the initial state omits nothing that followed that event.",
    why: "A reader may stop partway through the initial state, and has not seen the rest.",
    fix: "Give initial-state events a cursor that causes a reset when it is resumed.",
    check: scenario(applyMany({ count: 3 }), watchAll(), resumeFromEachEvent()),
  }),
  watchMust({
    id: "WATCH-019",
    title:
      "A stalled reader does not block writers. When more than `bufferLimit` events arrive while it reads nothing, it receives a `reset` followed by the current state.",
    why: "One stuck reader must not stop the store or exhaust its memory.",
    fix: "Limit each watch's queue. On overflow, replace its contents with a reset, and never wait for the reader.",
    check: scenario(fillWatchBuffer({ excess: 8, bufferLimit: 4 })),
  }),
  watchMust({
    id: "WATCH-020",
    title: "Up to `bufferLimit` events can wait for a reader without causing a `reset`.",
    why: "A briefly slow reader should not have to start over.",
    fix: "Compare with `>`, not `>=`. Do not count bookmarks or the initial state.",
    cost: "slow",
    check: scenario(
      forbidResets(),
      writeOutsideWatchScope(),
      fillWatchBuffer({ excess: 0, bufferLimit: 5 }),
      forbidResets(),
      fillWatchBuffer({ excess: 0, bufferLimit: 1_024 }),
      switchToNewStore(),
      refillBufferAfterReset(),
    ),
  }),
  watchMust({
    id: "WATCH-021",
    title: "An initial state larger than `bufferLimit` is delivered completely, without a `reset`.",
    why: "Otherwise a large store could never be watched, because every initial state would overflow.",
    fix: "Deliver the initial state from a view of the store, not through the bounded queue.",
    check: scenario(forbidResets(), fillWatchBuffer({ excess: 0 })),
  }),
  watchMust({
    id: "WATCH-029",
    title:
      "A restore sends each watch exactly one `reset`, followed by the restored state and a bookmark.",
    why: "A restore can invalidate everything that a reader knows, and the reader cannot detect that by itself.",
    fix: "Once the restored state is in place, send a reset and the full state to every watch.",
    check: scenario(applyAll(), restoreExpectingOneReset(), restoreExpectingOneReset()),
    appliesTo: supportsRestore,
  }),
  watchMust({
    id: "WATCH-039",
    title:
      "After the system discards its change history, a watch resumed from an earlier cursor delivers the missed changes, or a `reset` and the current state. It never leaves a gap.",
    why: "Logs and streams are trimmed, and many systems silently continue from the oldest change that is left.",
    fix: "Before replaying, check that the history still reaches back to the cursor. If it does not, send a reset and the state.",
    appliesTo: hasHook("compact"),
    check: scenario(
      applyAll(),
      rewriteOne(),
      saveListCursors(),
      applyMany({ count: 4 }),
      deleteOne(),
      replaceAll(),
      compactHistory(),
      rewriteOne(),
      resumeSavedCursors({ count: 2 }),
    ),
  }),
  watchMust({
    id: "WATCH-040",
    title:
      'A cursor from an earlier run of a store is never mistaken for one of the current run, even with `durability: "none"`. A watch resumed from it delivers the differences, or a `reset` and the current state.',
    why: "A position counter that restarts at zero makes old cursors look valid. The reader then keeps lost resources and misses new ones.",
    fix: "Put a random identifier of the run in every cursor, and answer a cursor with another identifier with a reset.",
    check: scenario(resumeCursorsOfEarlierRun()),
  }),
  watchShould({
    id: "WATCH-041",
    title:
      "A reader that is faster than the writers receives the whole initial state and its bookmark without a `reset`, even if more than `bufferLimit` changes are made meanwhile.",
    why: "Each reset starts the state again, so on a large and busy store the reader would never see the last resources.",
    fix: "With `createBackend`, upgrade `@engenho/sdk`. In a `watch` of your own, compare `bufferLimit` with a counter, not with the queue's length. Add one for each change. Subtract one, down to zero, for each event that is read, including those of the initial state.",
    reliesOn: ["WATCH-021", "WATCH-020"],
    check: scenario(readFasterThanWriter()),
  }),
]);
