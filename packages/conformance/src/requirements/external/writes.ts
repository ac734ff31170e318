/** EXT: reads, watches and writes beside those of other clients. */

import { Fixtures } from "../../fixtures/fixtures.ts";
import { doesBoth } from "../../fixtures/snapshot-claims.ts";
import {
  alongside,
  calm,
  climb,
  compare,
  contend,
  fill,
  flood,
  follow,
  intrude,
  linger,
  load,
  mark,
  meet,
  move,
  outside,
  overtake,
  restore,
  resume,
  retrace,
  scripted,
  scriptedWith,
  snapshot,
  stall,
  times,
  undo,
  unseen,
} from "../../scenarios/index.ts";
import { externalMust, watches } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";

export const externalWriteRequirements: readonly Requirement[] = [
  externalMust({
    id: "EXT-008",
    title:
      "With `ifRevision`, a write over a revision that others have replaced (even if its bytes are back) or removed, or that creates what others have created, is `conflict` (`conflict` or `not_found` for a delete of what is gone) and changes nothing, whether or not the change was shown yet; over theirs it goes through.",
    why: "The check is there for two writers; one that asks only what this handle knows lets the slower one win.",
    fix: "Compare in the system, in the statement that also writes (a transaction's condition, `resourceVersion`, an index).",
    check: scriptedWith("outside", contend),
    appliesTo: (...setup) => new Fixtures(...setup).preconditions.length > 0,
  }),
  externalMust({
    id: "EXT-009",
    title:
      "`apply` and `delete` tell what they met of what others have written: `created`, `replaced`, `unchanged` and `not_found` are true of the system, at once where `reads` is `linearizable`.",
    why: "A caller that is told `unchanged` believes that its manifest is in force.",
    fix: "Find out what is there before you refuse or call something unchanged; write under the condition that it is still what you judged by.",
    check: scriptedWith("outside", meet),
  }),
  externalMust({
    id: "EXT-010",
    title:
      "An own write that was acknowledged is not overtaken by a change that others made before it: no later read and no later event shows that change.",
    why: "The caller was told that its write is done, and its reader ends up with the state before it.",
    fix: "Take changes over in the system's order only, and answer a write when its own change has come.",
    check: scriptedWith("outside", follow, [overtake, 8], stall, [overtake, 8], linger),
    appliesTo: watches,
  }),
  externalMust({
    id: "EXT-011",
    title:
      "A restore replaces what others have written too; what they write while it runs is there afterwards or not, and a watch gets a `reset` and ends up with the listed state.",
    why: "A restore that leaves what others have added gives a state that nobody ever saved.",
    fix: "Compare the snapshot with what the system has now, not with what this handle knew when it was opened.",
    check: scriptedWith("outside", follow, [outside, 6], [restore, 3], [intrude, 6], [outside, 3]),
    appliesTo: (capabilities) =>
      watches(capabilities) &&
      capabilities.verbs.includes("restore") &&
      capabilities.restore !== "none",
  }),
  externalMust({
    id: "EXT-001",
    title:
      "What others create, replace and remove is what `get`, `list` and `resourceCount` show: at once where `reads` is `linearizable`, soon elsewhere.",
    why: "A controller that reads what its own process has written, and nothing else, works against everybody else.",
    fix: "Follow the system's changes; where reads are linearizable, ask the system how far to wait before each read (`sync` of a Driver).",
    check: scriptedWith("outside", ...times(3, [outside, 8])),
  }),
  externalMust({
    id: "EXT-002",
    title:
      "A resource that others change, or remove and create again, has a revision that it never had, the same in `get`, `list` and watches.",
    why: "A revision that stays or comes back lets a client write over a change that it has never seen.",
    fix: "Take the system's own version (a modification index, a resourceVersion) as the revision; a count for each resource begins anew when it is created again.",
    check: scriptedWith("outside", follow, ...times(3, [outside, 12]), undo),
    appliesTo: watches,
  }),
  externalMust({
    id: "EXT-003",
    title:
      "A snapshot has what others have written, and another store that restores it has the same.",
    why: "A backup that lacks what others have written loses it.",
    fix: "Make the snapshot of what reads show, not of what this handle has written.",
    check: scriptedWith("outside", snapshot, [outside, 6], snapshot, move),
    appliesTo: doesBoth,
  }),
  externalMust({
    id: "EXT-004",
    title:
      "What others create, replace and remove comes to a watch as `added`, `modified` and `deleted`, with its body; `deleted` carries the last body and revision.",
    why: "A controller that is not told of what others do never does anything about it.",
    fix: "Tell by what was there before whether a change is `added` or `modified`, and keep the last body for `deleted`: systems often tell no more than the name.",
    check: scriptedWith("outside", fill, follow, ...times(2, [outside, 12])),
    appliesTo: watches,
  }),
  externalMust({
    id: "EXT-005",
    title:
      "While others and the backend write resources of their own, a watch delivers one event for each write, and its reader ends up with the listed state.",
    why: "An event that is lost under load is lost for good: its reader is wrong until the next change.",
    fix: "Let one sequence of changes feed the watches, own writes included; a change that is told by the write and by the feed comes twice.",
    check: scriptedWith("outside", calm, follow, ...times(2, [alongside, 15])),
    appliesTo: watches,
  }),
  externalMust({
    id: "EXT-006",
    title:
      "Changes by others reach the watches of their kind and namespace only, in the format that the watch asks for.",
    why: "A watch of one tenant's namespace shows another's.",
    fix: "Send what others write through the same filter and the same translation as own writes.",
    check: scriptedWith("outside", [follow, 3], [flood, 8], [outside, 12]),
    appliesTo: watches,
  }),
  externalMust({
    id: "EXT-007",
    title:
      "A watch since the cursor of a list, or of an event, delivers the changes that others made after it, and none from before.",
    why: "Who comes back after a pause misses what others did in it.",
    fix: "Give every change a place in one history, and cursors from that; what cannot be had any more is a `reset`.",
    check: scriptedWith(
      "outside",
      calm,
      fill,
      mark,
      follow,
      [outside, 8],
      climb,
      [resume, 2],
      retrace,
    ),
    appliesTo: (capabilities) => watches(capabilities) && capabilities.resume,
  }),
  {
    id: "EXT-012",
    level: "MUST",
    profile: "external",
    title:
      "Where `externalWrites` is false, reads and watches of an open store show its own writes only, whatever others do to its system.",
    why: "Reads that show what watches do not tell make two truths; who reads the claim relies on one.",
    fix: "Serve every read from the same state as the watches, or follow the system and claim `externalWrites`.",
    appliesTo: ({ externalWrites, verbs }, subject) =>
      !externalWrites && subject.outside !== undefined && verbs.includes("watch"),
    check: scripted(calm, fill, follow, unseen, compare, [load, 1]),
  },
];
