/** CORE 070–079: list, and what a backend may offer beside it. */

import {
  alike,
  askKinds,
  climb,
  compare,
  everyFormat,
  fall,
  fill,
  listAsGet,
  load,
  mark,
  positions,
  scripted,
  select,
  translate,
  unload,
  write,
} from "../../scenarios/index.ts";
import { coreMust } from "../chapters.ts";
import type { Requirement } from "../requirement.ts";
import { bringsOwn, takesAnything } from "../takes-anything.ts";

export const listRequirements: readonly Requirement[] = [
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
  coreMust({
    id: "CORE-070",
    title:
      "`list` with a namespace gives that namespace's resources of the kind; without one, those of every namespace and the cluster-scoped ones.",
    why: "A controller lists everything of a kind to know what to do, and tears down what the list lacks.",
    fix: "Without a namespace, include every namespace and the cluster-scoped resources; an SQL `namespace = NULL` matches nothing.",
    appliesTo: (...setup) => takesAnything(setup) || bringsOwn(setup),
    check: scripted(fill, mark),
  }),
  coreMust({
    id: "CORE-071",
    title:
      "`list` gives no other kind's and no other namespace's resources, however alike their names are.",
    why: "A prefix that matches more than it should shows one tenant's resources in another's list.",
    fix: "End the prefix with the separator, compare fields for equality, and mind `LIKE` with `_` and `%`.",
    appliesTo: (...setup) => takesAnything(setup, "native"),
    check: scripted([alike("kind"), 12], [alike("namespace"), 12]),
  }),
  coreMust({
    id: "CORE-072",
    title: "A list is ordered by namespace (none first), then name, each by its UTF-8 bytes.",
    why: "Lists are compared, paged and hashed across backends, which works only in one order.",
    fix: "Sort by UTF-8 bytes with the SDK's `compareReferences`; JavaScript's own order is that of UTF-16, and databases have collations.",
    appliesTo: (...setup) => takesAnything(setup, "native") || bringsOwn(setup),
    check: scripted(fill, [load, 12], [alike("name"), 100], [alike("namespace"), 100]),
  }),
  coreMust({
    id: "CORE-073",
    title: "Each item of a list has the reference, body, format and revision that `get` gives.",
    why: "A caller guards a write with the revision from a list, and compares a list's bodies with what `get` gave it.",
    fix: "Make the items by the same code that serves `get`.",
    check: scripted(fill, listAsGet, everyFormat("reads"), translate),
  }),
  coreMust({
    id: "CORE-074",
    title:
      "An item that has no rendering in the listed format comes in the format it is in, and says so; the others are not affected.",
    why: "One manifest that has no JSON must not hide the other hundred.",
    fix: "Catch what translation throws for each item, and give that one in its own format.",
    appliesTo: (...setup) => ["json", "yaml"].some((text) => takesAnything(setup, "native", text)),
    check: scripted(everyFormat("reads")),
  }),
  coreMust({
    id: "CORE-075",
    title: "A kind or namespace without resources lists as nothing; that is no error.",
    why: "Callers list before anything is there, and an error then looks like an outage.",
    fix: "Return no items where the system says that the table, directory or prefix is missing.",
    check: scripted(compare, climb, fall, mark),
  }),
  coreMust({
    id: "CORE-076",
    title: "`resourceCount` is the number of resources of all kinds, after every write.",
    why: "Quotas and dashboards read the count, and a count that drifts never comes back.",
    fix: "Derive it from the mirror's size rather than adding and subtracting.",
    check: scripted(fill, compare, [write, 12]),
  }),
];
