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
      "A create, a replacement and a delete come as `added`, `modified` and `deleted`, with the reference, body and revision of the write.",
    why: "The three types are all that a reader goes by: a wrong one makes it create what is there, or keep what is gone.",
    fix: "Decide the type by what was stored before the write, and take body and revision from the write itself.",
    check: scripted(calm, follow, back, fill),
  }),
  watchMust({
    id: "WATCH-004",
    title: "`deleted` carries the last body and the last live revision.",
    why: "Cleanup needs to know what was deleted: its finalizers, its address, its owner.",
    fix: "Keep the entry that the delete removed, and send it with the revision that it had.",
    check: scripted(fill, follow, shorten, [unload, 9]),
  }),
  watchMust({
    id: "WATCH-005",
    title: "An apply that is `unchanged` makes no event.",
    why: "Events without a change start reconcile loops that never come to rest.",
    fix: "Tell the watches after the comparison of bytes, and only if something was written.",
    check: scripted(calm, fill, follow, repeat, shorten),
  }),
  watchMust({
    id: "WATCH-006",
    title: "A write that is refused makes no event.",
    why: "A reader would act on a state that never was.",
    fix: "Tell the watches when the system has confirmed the write, not when it is tried.",
    check: scripted(calm, follow, refuse, shorten),
  }),
  watchMust({
    id: "WATCH-012",
    title: "The events of one resource come in the order of its writes, one for each write.",
    why: "Events out of order leave a reader with an old version for good.",
    fix: "Send from the place where writes are put in order, and await nothing between the write and the send.",
    check: scripted(follow, back, [parallel, 20], [lapse(3), 3]),
  }),
  watchMust({
    id: "WATCH-013",
    title: "Each of several watches gets every event.",
    why: "With several controllers on one store each needs the whole story.",
    fix: "Give every watch a queue of its own; an iterator over a shared one splits the events among its readers.",
    check: scripted(calm, [crowd, 50]),
  }),
  watchMust({
    id: "WATCH-033",
    title:
      "A resource that is deleted and created again comes as `deleted` and then `added`, with a revision that it never had.",
    why: "A resource that was made anew is another one: its owner, its address and its history are not the old one's.",
    fix: "Do not fold the queue by reference, and mint a revision at each creation.",
    check: scripted(calm, follow, climb, fall, climb),
  }),
  watchMust({
    id: "WATCH-001",
    title:
      "A watch first delivers the present state as `added` events in list order, then a bookmark.",
    why: "A reader builds its copy from the replay and acts once the bookmark says that it is whole.",
    fix: "Take the state and register for changes at one instant; deliver the state in list order, and the bookmark last.",
    check: scripted(calm, fill, [load, 12], follow),
  }),
  watchMust({
    id: "WATCH-002",
    title: "A watch of something of which there is nothing delivers a bookmark at once.",
    why: "A controller waits for the bookmark before it starts; without one it waits for ever for a kind that nobody uses.",
    fix: "Send the bookmark after a replay of nothing too.",
    check: scripted(calm, follow, swap, follow),
  }),
  watchMust({
    id: "WATCH-011",
    title:
      "Between the initial state and the live events there is no gap and no duplicate, even if the watch is opened while writes are under way.",
    why: "A gap is a change that nobody ever acts on; a duplicate is one that is acted on twice.",
    fix: "Read the state and register in one synchronous step, or register first and drop what the state has already.",
    check: scripted(calm, fill, [beside("watch"), 3]),
  }),
  watchMust({
    id: "WATCH-027",
    title:
      "The bodies that a watch delivers are the reader's: overwriting one changes neither the store nor what another watch delivers.",
    why: "One reader that changes a body in place would change what all others see.",
    fix: "Make a body for each event and watch.",
    check: scripted(fill, overwrite, [follow, 4], [follow, 4], shorten, [unload, 3]),
  }),
  watchMust({
    id: "WATCH-028",
    title: "As soon as an event is read, `get` shows what it shows, or something newer.",
    why: "A controller reads what it was told about, and would undo the change if it saw the old state.",
    fix: "Update what reads use before the watches are told.",
    check: scripted(calm, follow, [climb, 10], fall),
    appliesTo: ({ verbs }) => verbs.includes("get"),
  }),
  watchMust({
    id: "WATCH-030",
    title: "An event announces only what survives a sudden end of the process.",
    why: "A reader would act on, and pass on, a change that a restart takes back.",
    fix: "Tell the watches after the write is as durable as claimed, not while it is buffered.",
    check: scriptedWith("crash", announce),
    appliesTo: ({ durability }) => durability !== "none",
  }),
  watchMust({
    id: "WATCH-007",
    title:
      "Bodies come in the format that the watch asks for, in the initial state, in live events and in `deleted`.",
    why: "A reader that asked for JSON parses every event as JSON.",
    fix: "Render in one function for replay, live events and deletions; the last is forgotten most.",
    check: scripted(everyFormat("watches"), translate),
    appliesTo: (...setup) => new Fixtures(...setup).kindIn("yaml", "json") !== undefined,
  }),
  watchMust({
    id: "WATCH-008",
    title:
      "A resource that has no rendering in the watched format comes in the format that it is in, and `format` says so.",
    why: "An event that is left out because it cannot be translated is a gap.",
    fix: "Fall back to the format that the resource is in, and set the event's `format` to it.",
    check: scripted(everyFormat("watches")),
    appliesTo: (...setup) => takesAnything(setup, "native") && setup[0].formats.length > 1,
  }),
  watchMust({
    id: "WATCH-009",
    title:
      "A watch of a kind and a namespace delivers nothing of another kind or another namespace, however alike their names are.",
    why: "A watcher of one tenant must not see another's.",
    fix: "Compare kind and namespace for equality, not by prefix or pattern.",
    check: scripted(fill, follow, [alike("namespace"), 15], [alike("kind"), 15], shorten),
  }),
  watchMust({
    id: "WATCH-010",
    title:
      "A watch without a namespace delivers every namespace's resources and the cluster-scoped ones.",
    why: "A cluster-wide controller that misses cluster-scoped resources does half its work.",
    fix: 'Treat a missing namespace in the watch as "any, and none", in the replay and in live events alike.',
    check: scripted(fill, follow, namesakes),
  }),
  watchMust({
    id: "WATCH-014",
    title:
      "A watch since a list's cursor delivers exactly the changes after that list, then a bookmark, then live events.",
    why: "List and then watch is how every informer starts, and must be without a seam.",
    fix: "Let a list's cursor name the point at which its items were read, and replay from the change log after it.",
    check: scripted(calm, fill, climb, mark, fall, namesakes, [resume, 2], [resume, 2]),
    appliesTo: resumes,
  }),
  watchMust({
    id: "WATCH-015",
    title:
      "A watch since an event's cursor delivers the changes after that event, and not the event again.",
    why: "After a broken connection a reader goes on from its last event, and handles that one twice if it comes again.",
    fix: "Deliver the changes whose position is greater than the cursor's, not greater or equal.",
    check: scripted(calm, follow, [load, 3], [climb, 2], fall, retrace),
    appliesTo: resumes,
  }),
  watchMust({
    id: "WATCH-016",
    title:
      "A watch since a bookmark's cursor delivers the changes after that bookmark, and no more.",
    why: "Bookmarks let a quiet watch resume cheaply.",
    fix: "Give a bookmark the cursor of the last change before it, and no later one.",
    check: scripted(calm, [load, 2], follow, retrace, climb, retrace),
    appliesTo: resumes,
  }),
  watchMust({
    id: "WATCH-017",
    title:
      "A watch since a cursor that the store does not know begins with a `reset`, the whole present state and a bookmark.",
    why: "A cursor that is unknown means that something may be missed; going on from now would hide it.",
    fix: "Check that a cursor belongs to this store and is still in the log; otherwise send a reset and the state.",
    check: scripted(
      [write, 5],
      [load, 2],
      startOver("no such cursor", "-1", "\u{1f4d6}\n", "9".repeat(4_000)),
    ),
  }),
  watchMust({
    id: "WATCH-018",
    title:
      "Where `resume` is false, a watch since any cursor begins with a `reset`, the whole present state and a bookmark.",
    why: "A backend that cannot resume must say so in the stream rather than skip what happened.",
    fix: "Answer every `since` with a reset, the state and a bookmark.",
    check: scripted([write, 5], follow, [load, 2], mark, startOver()),
    appliesTo: (claims) => !claims.resume,
  }),
  watchMust({
    id: "WATCH-031",
    title:
      "A watch since a cursor from before the store was opened anew delivers what was missed, or a `reset` and the present state; it never leaves a gap.",
    why: "Readers outlive restarts of the store, and a silent gap is worse than a reset.",
    fix: "Put something of this opening into every cursor, and answer a cursor of another one with a reset unless the log survives.",
    check: scriptedWith("reopen", climb, mark, [load, 4], restart, [climb, 8], [resume, 2]),
    appliesTo: ({ durability }) => durability !== "none",
  }),
  watchMust({
    id: "WATCH-032",
    title:
      "The bookmark behind the initial state comes before every live event, and a watch since its cursor delivers all of those, however late it was read.",
    why: "A bookmark that runs ahead of events makes a resuming reader miss them.",
    fix: "Fix the bookmark's cursor when the state is read, not when the bookmark is delivered.",
    check: scripted(calm, [backlog(0), 8], calm, retrace),
    appliesTo: resumes,
  }),
  watchMust({
    id: "WATCH-035",
    title:
      "A watch since the cursor of an `added` event in the initial state leaves out nothing that came behind that event.",
    why: "A reader may stop in the middle of the replay, and everything behind that point is unknown to it.",
    fix: "Give replayed events a cursor that answers with a reset.",
    check: scripted([load, 3], follow, retrace),
  }),
  watchMust({
    id: "WATCH-019",
    title:
      "A reader that stops does not hold up writers; once more than `bufferLimit` events wait for it, it gets a `reset` and then the true state.",
    why: "One stuck reader must not stop the whole store or eat its memory.",
    fix: "Bound each watch's queue; on overflow drop it and put a reset in its place, without waiting for the reader.",
    check: scripted([backlog(8), 4]),
  }),
  watchMust({
    id: "WATCH-020",
    title: "As many as `bufferLimit` events wait for a reader without a `reset`.",
    why: "A reader that is slow for a moment should not have to start over.",
    fix: "Compare with `>` rather than `>=`, and do not count bookmarks or the replay.",
    check: scripted(calm, bystander, [backlog(0), 5], calm, [backlog(0), 1_024], anew, refill),
  }),
  watchMust({
    id: "WATCH-021",
    title: "An initial state larger than `bufferLimit` is delivered whole, without a `reset`.",
    why: "Otherwise a store with many resources could never be watched: each replay would overflow.",
    fix: "Feed the replay from a view of the state rather than through the bounded queue.",
    check: scripted(calm, backlog(0)),
  }),
  watchMust({
    id: "WATCH-029",
    title:
      "A restore yields one `reset` for each watch, followed by the restored state and a bookmark.",
    why: "After a restore nothing that a reader knows need hold, and it cannot tell by itself.",
    fix: "Send a reset and a new replay to every watch once the restored state is in place.",
    check: scripted(fill, resetOnce, resetOnce),
    appliesTo: ({ restore, verbs }) => restore !== "none" && verbs.includes("restore"),
  }),
];
