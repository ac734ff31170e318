/** CONC: what writers, readers and watches are told beside other writers. */

import type { Capabilities } from "@engenho/sdk";
import {
  abort,
  abortEach,
  beside,
  calm,
  compare,
  fill,
  follow,
  linger,
  overlap,
  parallel,
  race,
  scripted,
  stall,
  times,
} from "../../harness/lives/index.ts";
import { concurrencyMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { takesConditions } from "../takes-anything.ts";

export const concurrencyReadRequirements: readonly Requirement[] = [
  concurrencyMust({
    id: "CONC-006",
    title:
      "A list that is taken beside writers has its place in the order of their writes: of each resource it shows what a `get` in its place would.",
    why: "A controller that lists after a write was acknowledged relies on finding it.",
    fix: "Answer each list with a state from after it was asked; a list that is under way began too early to be shared.",
    check: scripted(fill, [beside("list"), 4], ...times(3, overlap("replace"))),
    appliesTo: isLinearizable,
  }),
  concurrencyMust({
    id: "CONC-007",
    title: "A list that is taken beside writers shows all of its resources at one instant.",
    why: "Two resources that were never there together are compared by who reads the list.",
    fix: "Take all items from one version of the store: an immutable map, a read transaction, the system's own list call.",
    check: scripted(fill, ...times(2, [beside("list"), 4])),
    appliesTo: isLinearizable,
  }),
  concurrencyMust({
    id: "CONC-008",
    title:
      "A snapshot that is taken beside writers has what was acknowledged before it was asked for, and nothing that was written after it was answered.",
    why: "A backup without the write that was acknowledged before it loses that write.",
    fix: "Begin the snapshot after it was asked for, and never answer with one that was begun for somebody else.",
    check: scripted(fill, [beside("snapshot"), 4], ...times(3, overlap("replace"))),
    appliesTo: (capabilities) =>
      isLinearizable(capabilities) &&
      capabilities.snapshot !== "none" &&
      capabilities.verbs.includes("snapshot"),
  }),
  concurrencyMust({
    id: "CONC-004",
    title:
      "Of several applies and deletes over one revision at once, exactly one takes effect; the others are `conflict`, a delete of what is deleted `not_found`.",
    why: "One client is told that it has deleted what another is told to have replaced.",
    fix: "Compare the revision and write in one step, under the lock or in the statement that also changes it.",
    check: scripted(fill, ...times(8, [race, 4])),
    appliesTo: takesConditions("replace", "delete"),
  }),
  concurrencyMust({
    id: "CONC-009",
    title:
      "While several clients write the same resources, a watch delivers one event for each write that was acknowledged, with its body and revision, in an order that explains what the writers were told.",
    why: "A reader that keeps the state by events ends up with what nobody wrote, or with writes in another order.",
    fix: "Make the event from the entry that was written, inside the turn of the write, and not from a read after it.",
    check: scripted(calm, [follow, 4], [parallel, 12], stall, ...times(3, [parallel, 12])),
    appliesTo: ({ verbs }) => verbs.includes("watch"),
  }),
  concurrencyMust({
    id: "CONC-010",
    title:
      "A watch since the cursor of a list that was taken beside writers continues that list: nothing is missing between them.",
    why: "List, then watch, is how every controller starts: what falls between the two is never seen.",
    fix: "Take items and cursor from the same version of the store, the cursor first where that cannot be.",
    check: scripted(fill, ...times(3, [beside("list"), 6])),
    appliesTo: ({ verbs, resume }) => verbs.includes("watch") && resume,
  }),
  concurrencyMust({
    id: "CONC-005",
    title:
      "A write whose outcome is `unknown` has taken effect by the time a later write of its resource is acknowledged, or never does; one whose outcome is `none` never does.",
    why: "A delete that was given up and arrives late removes what its caller has created since.",
    fix: "Before the next write of the resource, wait for the earlier one or find out what became of it; give each write the revision that it expects.",
    check: scripted(abortEach(true), linger, compare, fill, ...times(10, abort)),
  }),
];

function isLinearizable({ reads }: Capabilities): boolean {
  return reads === "linearizable";
}
