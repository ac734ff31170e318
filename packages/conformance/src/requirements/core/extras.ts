/** CORE 077–079: what a backend may offer beside the verbs. */

import { askKinds, fill, positions, scripted, select, unload } from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { coreMust } from "./must.ts";

export const extraRequirements: readonly Requirement[] = [
  // The first two decide nothing: a wrapper that is older than they are inherits them from the backend inside it.
  {
    id: "CORE-077",
    level: "SHOULD",
    profile: "core",
    title:
      "Where a backend has `kinds()`, it gives the kinds that have resources, in snapshot order.",
    why: "A tool that copies or serves a store finds its resources by their kinds.",
    check: scripted(askKinds, fill, askKinds, [unload, 20], askKinds),
  },
  {
    id: "CORE-078",
    level: "SHOULD",
    profile: "core",
    title:
      "With `selection`, `list` gives what `labelSelector` matches behind `after`, at most `limit` items, and `more` says whether others follow.",
    why: "A caller that trusts the claim does not filter again, and deletes what it was given.",
    fix: "Filter first and cut then. A wrapper passes on the options and `more`, or claims `selection: false`.",
    appliesTo: ({ selection }) => selection === true,
    check: scripted(fill, [select, 2], [select, 3]),
  },
  coreMust({
    id: "CORE-079",
    title:
      "With `position`, every change has a higher position than all before it, and no list has a lower one than what it shows: also after a delete, a sudden end and opening anew.",
    why: "A client drops a change whose position it has passed already.",
    fix: "Store the counter itself: the highest position among the resources falls when the newest one is deleted.",
    appliesTo: ({ position }) => position === true,
    check: scripted(positions),
  }),
];
