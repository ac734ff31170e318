/** WATCH: continuing from a cursor, and starting over. */

import {
  backlog,
  bystander,
  calm,
  climb,
  fall,
  fill,
  follow,
  load,
  mark,
  namesakes,
  resetOnce,
  restart,
  resume,
  retrace,
  scripted,
  scriptedWith,
  startOver,
  write,
} from "../../harness/lives/index.ts";
import { watchMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";

const resumes = (claims: { readonly resume: boolean }): boolean => claims.resume;

export const watchResumeRequirements: readonly Requirement[] = [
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
    check: scripted(calm, bystander, [backlog(0), 5], calm, [backlog(0), 1_024]),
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
