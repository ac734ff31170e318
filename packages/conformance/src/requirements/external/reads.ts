/** EXT: what reads show of what others write. */

import {
  follow,
  move,
  outside,
  scriptedWith,
  snapshot,
  times,
  undo,
} from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { doesBoth } from "../../harness/snapshot-claims.ts";
import { externalMust, watches } from "./must.ts";

export const externalReadRequirements: readonly Requirement[] = [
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
];
