/** WATCH: what a watch delivers, from its initial state to resumes and resets. */

import type { Capabilities } from "@engenho/sdk";
import { Fixtures } from "../../fixtures/fixtures.ts";
import {
  alike,
  anew,
  announce,
  back,
  backlog,
  beside,
  bystander,
  calm,
  climb,
  crowd,
  everyFormat,
  fall,
  fill,
  follow,
  lapse,
  load,
  mark,
  namesakes,
  overwrite,
  parallel,
  refill,
  refuse,
  repeat,
  resetOnce,
  restart,
  resume,
  retrace,
  scripted,
  scriptedWith,
  shorten,
  startOver,
  swap,
  translate,
  unload,
  write,
} from "../../scenarios/index.ts";
import { watchMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { takesAnything } from "../takes-anything.ts";

const resumes = (claims: Capabilities): boolean => claims.resume;

export const watchLiveRequirements: readonly Requirement[] = [
  watchMust({
    id: "WATCH-003",
    title:
      "A create, a replace and a delete are delivered as `added`, `modified` and `deleted`, with the write's reference, body and revision.",
    why: "Readers act on the event type. A wrong type makes them create what exists or keep what was deleted.",
    fix: "Derive the type from what was stored before the write. Use the body and revision of the write itself.",
    check: scripted(calm, follow, back, fill),
  }),
  watchMust({
    id: "WATCH-004",
    title: "A `deleted` event has the last body and revision that the resource had.",
    why: "Cleanup code needs the deleted resource's finalizers, address or owner.",
    fix: "Keep the removed entry, and send it with its own revision.",
    check: scripted(fill, follow, shorten, [unload, 9]),
  }),
  watchMust({
    id: "WATCH-005",
    title: "An `apply` that returns `unchanged` produces no event.",
    why: "Events without a change cause reconcile loops that never settle.",
    fix: "Notify watches after comparing the bytes, and only if something was written.",
    check: scripted(calm, fill, follow, repeat, shorten),
  }),
  watchMust({
    id: "WATCH-006",
    title: "A rejected write produces no event.",
    why: "A reader would act on a state that never existed.",
    fix: "Notify watches when the system confirms the write, not when the write is attempted.",
    check: scripted(calm, follow, refuse, shorten),
  }),
  watchMust({
    id: "WATCH-012",
    title: "The events for one resource arrive in write order, one for each write.",
    why: "Out-of-order events leave a reader with an old version permanently.",
    fix: "Emit events where writes are ordered, with no `await` between the write and the event.",
    check: scripted(follow, back, [parallel, 20], [lapse(3), 3]),
  }),
  watchMust({
    id: "WATCH-013",
    title: "When several watches are open, each receives every event.",
    why: "Each controller on a store needs every change.",
    fix: "Give each watch its own queue. Readers of a shared queue take events from each other.",
    check: scripted(calm, [crowd, 50]),
  }),
  watchMust({
    id: "WATCH-033",
    title:
      "A resource that is deleted and recreated is delivered as `deleted` and then `added`, with a new revision.",
    why: "A recreated resource is a different object, with its own owner, address and history.",
    fix: "Do not merge queued events by reference, and issue a new revision for each creation.",
    check: scripted(calm, follow, climb, fall, climb),
  }),
  watchMust({
    id: "WATCH-001",
    title:
      "A watch first delivers the current state as `added` events in list order, followed by a bookmark.",
    why: "A reader builds its copy from the initial state, and starts work when the bookmark says that the copy is complete.",
    fix: "Read the state and subscribe to changes atomically. Deliver the state in list order, then the bookmark.",
    check: scripted(calm, fill, [load, 12], follow),
  }),
  watchMust({
    id: "WATCH-002",
    title: "A watch that matches no resources delivers a bookmark immediately.",
    why: "Controllers wait for the first bookmark. Without one, they never start for a kind that has no resources.",
    fix: "Send the bookmark even when the initial state is empty.",
    check: scripted(calm, follow, swap, follow),
  }),
  watchMust({
    id: "WATCH-011",
    title:
      "There is no gap and no duplicate between the initial state and the live events, even if writes are in flight when the watch opens.",
    why: "A gap is a change that is never processed. A duplicate is processed twice.",
    fix: "Read the state and subscribe in one synchronous step. Or subscribe first, and drop events that the state already includes.",
    check: scripted(calm, fill, [beside("watch"), 3]),
  }),
  watchMust({
    id: "WATCH-027",
    title:
      "The bodies that a watch delivers belong to the reader: overwriting one affects neither the store nor other watches.",
    why: "A reader that modifies a body in place would change what every other reader sees.",
    fix: "Copy the body for each event and each watch.",
    check: scripted(fill, overwrite, [follow, 4], [follow, 4], shorten, [unload, 3]),
  }),
  watchMust({
    id: "WATCH-028",
    title:
      "Once an event has been delivered, `get` returns the state in that event or a newer one.",
    why: "Controllers read a resource when they are notified of it. If they see the old state, they undo the change.",
    fix: "Update the state that serves reads before you notify watches.",
    check: scripted(calm, follow, [climb, 10], fall),
    appliesTo: ({ verbs }) => verbs.includes("get"),
  }),
  watchMust({
    id: "WATCH-030",
    title:
      "In a durable store, an event is delivered only after its change would survive a crash of the process.",
    why: "Otherwise a reader acts on a change that a restart undoes.",
    fix: "Notify watches once the write is as durable as declared, not while it is buffered.",
    check: scriptedWith("crash", announce),
    appliesTo: ({ durability }) => durability !== "none",
  }),
  watchMust({
    id: "WATCH-007",
    title:
      "Event bodies are in the format that the watch requested: in the initial state, in live events and in `deleted` events.",
    why: "A reader that requests JSON parses every event as JSON.",
    fix: "Render all events with one function. `deleted` events are the most often forgotten.",
    check: scripted(everyFormat("watches"), translate),
    appliesTo: (...setup) => new Fixtures(...setup).kindIn("yaml", "json") !== undefined,
  }),
  watchMust({
    id: "WATCH-008",
    title:
      "A resource that cannot be translated to the watch's format is delivered in its own format, with `format` set accordingly.",
    why: "Dropping an event that cannot be translated leaves a gap.",
    fix: "Fall back to the stored format, and set the resource's `format` to it.",
    check: scripted(everyFormat("watches")),
    appliesTo: (...setup) => takesAnything(setup, "native") && setup[0].formats.length > 1,
  }),
  watchMust({
    id: "WATCH-009",
    title:
      "A watch on a kind and namespace delivers nothing from other kinds or namespaces, however similar the names are.",
    why: "A watch for one tenant must not show another tenant's resources.",
    fix: "Compare the kind and the namespace for equality, not by prefix or pattern.",
    check: scripted(fill, follow, [alike("namespace"), 15], [alike("kind"), 15], shorten),
  }),
  watchMust({
    id: "WATCH-010",
    title:
      "A watch without a namespace delivers resources from all namespaces and cluster-scoped resources.",
    why: "A cluster-wide controller must see every resource of its kind.",
    fix: "Make a watch without a namespace match everything, in the initial state and in live events.",
    check: scripted(fill, follow, namesakes),
  }),
  watchMust({
    id: "WATCH-014",
    title:
      "A watch resumed from a list's cursor delivers exactly the changes after that list, then a bookmark, then live events.",
    why: "Every informer starts with a list followed by a watch, and must miss nothing between them.",
    fix: "Make the list's cursor identify the point at which its items were read, and replay the change log from there.",
    check: scripted(calm, fill, climb, mark, fall, namesakes, [resume, 2], [resume, 2]),
    appliesTo: resumes,
  }),
  watchMust({
    id: "WATCH-015",
    title:
      "A watch resumed from an event's cursor delivers the changes after that event, but not the event itself.",
    why: "A reader resumes from its last event after a disconnect, and would process that event twice.",
    fix: "Replay changes whose position is greater than the cursor's, not greater or equal.",
    check: scripted(calm, follow, [load, 3], [climb, 2], fall, retrace),
    appliesTo: resumes,
  }),
  watchMust({
    id: "WATCH-016",
    title:
      "A watch resumed from a bookmark's cursor delivers exactly the changes after that bookmark.",
    why: "Bookmarks let an idle watch resume cheaply.",
    fix: "Give a bookmark the cursor of the last change delivered before it.",
    check: scripted(calm, [load, 2], follow, retrace, climb, retrace),
    appliesTo: resumes,
  }),
  watchMust({
    id: "WATCH-017",
    title:
      "A watch resumed from an unknown cursor starts with a `reset`, the full current state and a bookmark.",
    why: "With an unknown cursor, the reader may have missed changes. Continuing from the present would hide that.",
    fix: "Check that the cursor belongs to this store and is still in the change log. If not, send a reset and the state.",
    check: scripted(
      [write, 5],
      [load, 2],
      startOver("no such cursor", "-1", "\u{1f4d6}\n", "9".repeat(4_000)),
    ),
  }),
  watchMust({
    id: "WATCH-018",
    title:
      "With `resume: false`, a watch resumed from any cursor starts with a `reset`, the full current state and a bookmark.",
    why: "A backend that cannot resume must tell the reader, not skip the missed changes.",
    fix: "Respond to every `since` with a reset, the state and a bookmark.",
    check: scripted([write, 5], follow, [load, 2], mark, startOver()),
    appliesTo: (claims) => !claims.resume,
  }),
  watchMust({
    id: "WATCH-031",
    title:
      "In a durable store, a watch resumed from a cursor issued before a reopen delivers the missed changes, or a `reset` and the current state. It never leaves a gap.",
    why: "Readers outlive restarts of the store, and a silent gap is worse than a reset.",
    fix: "Put an identifier of the current run in every cursor. Unless the change log is persistent, answer other runs' cursors with a reset.",
    check: scriptedWith("reopen", climb, mark, [load, 4], restart, [climb, 8], [resume, 2]),
    appliesTo: ({ durability }) => durability !== "none",
  }),
  watchMust({
    id: "WATCH-032",
    title:
      "The bookmark after the initial state precedes every live event. A watch resumed from its cursor delivers all those events, however late the bookmark was read.",
    why: "If a bookmark's cursor is ahead of undelivered events, a reader that resumes from it misses them.",
    fix: "Set the bookmark's cursor when the state is read, not when the bookmark is delivered.",
    check: scripted(calm, [backlog(0), 8], calm, retrace),
    appliesTo: resumes,
  }),
  watchMust({
    id: "WATCH-035",
    title:
      "A watch resumed from the cursor of an `added` event in the initial state omits nothing that followed that event.",
    why: "A reader may stop partway through the initial state, and has not seen the rest.",
    fix: "Give initial-state events a cursor that causes a reset when it is resumed.",
    check: scripted([load, 3], follow, retrace),
  }),
  watchMust({
    id: "WATCH-019",
    title:
      "A stalled reader does not block writers. When more than `bufferLimit` events are waiting, it receives a `reset` followed by the current state.",
    why: "One stuck reader must not stop the store or exhaust its memory.",
    fix: "Limit each watch's queue. On overflow, replace its contents with a reset, and never wait for the reader.",
    check: scripted([backlog(8), 4]),
  }),
  watchMust({
    id: "WATCH-020",
    title: "Up to `bufferLimit` events can wait for a reader without causing a `reset`.",
    why: "A briefly slow reader should not have to start over.",
    fix: "Compare with `>`, not `>=`. Do not count bookmarks or the initial state.",
    check: scripted(calm, bystander, [backlog(0), 5], calm, [backlog(0), 1_024], anew, refill),
  }),
  watchMust({
    id: "WATCH-021",
    title: "An initial state larger than `bufferLimit` is delivered completely, without a `reset`.",
    why: "Otherwise a large store could never be watched, because every initial state would overflow.",
    fix: "Deliver the initial state from a view of the store, not through the bounded queue.",
    check: scripted(calm, backlog(0)),
  }),
  watchMust({
    id: "WATCH-029",
    title:
      "A restore sends each watch exactly one `reset`, followed by the restored state and a bookmark.",
    why: "A restore can invalidate everything that a reader knows, and the reader cannot detect that by itself.",
    fix: "Once the restored state is in place, send a reset and the full state to every watch.",
    check: scripted(fill, resetOnce, resetOnce),
    appliesTo: ({ restore, verbs }) => restore !== "none" && verbs.includes("restore"),
  }),
];
