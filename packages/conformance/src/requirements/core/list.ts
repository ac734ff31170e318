/** CORE-070 to CORE-079: `list` and its optional features. */

import {
  applyAll,
  applyMany,
  applySimilarReferences,
  compareListWithGet,
  deleteMany,
  deleteOne,
  listInPages,
  optional,
  rewriteOne,
  saveListCursors,
  scenario,
  translateTrickyStrings,
  verifyAll,
  verifyKinds,
  verifyPositions,
  writeEveryFormat,
  writeRandomly,
} from "../../checks/scenarios/index.ts";
import { anyOf } from "../applicability.ts";
import { coreMust, coreShould, inSection } from "../chapters.ts";
import { acceptsAnything, declares, hasOwnManifests } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";

export const listRequirements: readonly Requirement[] = inSection("list", [
  // CORE-077 and CORE-078 are SHOULDs, because older wrappers inherit these capabilities without
  // implementing them.
  coreShould({
    id: "CORE-077",
    title:
      "If a backend has `kinds()`, it returns the kinds that have resources, in snapshot order.",
    why: "Tools that copy or serve a store find its resources by kind.",
    check: scenario(
      verifyKinds(),
      applyAll(),
      verifyKinds(),
      deleteMany({ count: 20 }),
      verifyKinds(),
    ),
  }),
  coreShould({
    id: "CORE-078",
    title:
      "With `selection`, `list` returns at most `limit` items that match `labelSelector` and sort after `after`, and `more` says whether further items follow.",
    why: "A caller that trusts this capability does not filter again, and may delete everything that it receives.",
    fix: "Filter before you apply the limit. A wrapper must forward the options and `more`, or declare `selection: false`.",
    appliesTo: declares("selection", true),
    reliesOn: ["CORE-070", "CORE-072"],
    check: scenario(applyAll(), listInPages({ limit: 2 }), listInPages({ limit: 3 })),
  }),
  coreMust({
    id: "CORE-079",
    title:
      "With `position`, every change has a higher position than all earlier changes, and a list's position is at least that of its items. This also holds after a delete, a crash and a reopen.",
    why: "A client discards a change whose position it has already passed.",
    fix: "Persist the counter itself. The highest position among the resources decreases when the newest one is deleted.",
    appliesTo: declares("position", true),
    cost: "basic",
    warnsAlone: true,
    check: scenario(verifyPositions()),
  }),
  coreMust({
    id: "CORE-070",
    title:
      "`list` with a namespace returns the kind's resources in that namespace. Without one, it returns those in all namespaces and the cluster-scoped ones.",
    why: "Controllers list a kind to decide what to do, and tear down whatever is missing from the list.",
    fix: "Without a namespace, include all namespaces and cluster-scoped resources. In SQL, `namespace = NULL` matches nothing.",
    appliesTo: anyOf(acceptsAnything(), hasOwnManifests()),
    check: scenario(applyAll(), saveListCursors()),
  }),
  coreMust({
    id: "CORE-071",
    title:
      "`list` never returns resources of another kind or namespace, however similar the names are.",
    why: "A prefix that matches too much shows one tenant's resources to another.",
    fix: "Compare fields for equality, or end the prefix with the separator. In SQL, `LIKE` treats `_` and `%` as wildcards.",
    appliesTo: acceptsAnything("native"),
    check: scenario(
      applySimilarReferences({ field: "kind", count: 12 }),
      applySimilarReferences({ field: "namespace", count: 12 }),
    ),
  }),
  coreMust({
    id: "CORE-072",
    title:
      "`list` orders items by namespace (cluster-scoped first) and then by name, comparing UTF-8 bytes.",
    why: "Clients compare, page and hash lists across backends, which requires one order.",
    fix: "Sort with the SDK's `compareReferences`. JavaScript sorts by UTF-16 code units, and databases sort by collation.",
    appliesTo: anyOf(acceptsAnything("native"), hasOwnManifests()),
    check: scenario(
      applyAll(),
      applyMany({ count: 12 }),
      applySimilarReferences({ field: "name", count: 100 }),
      optional(applySimilarReferences({ field: "namespace", count: 100 })),
    ),
  }),
  coreMust({
    id: "CORE-073",
    title: "Each list item has the same reference, body, format and revision that `get` returns.",
    why: "Callers use listed revisions in conditional writes, and compare listed bodies with the results of `get`.",
    fix: "Build list items with the code that serves `get`.",
    check: scenario(
      applyAll(),
      compareListWithGet(),
      writeEveryFormat({ readBy: "reads" }),
      optional(translateTrickyStrings()),
    ),
  }),
  coreMust({
    id: "CORE-074",
    title:
      "A list item that cannot be translated to the requested format is returned in its own format, with `format` set accordingly. Other items are unaffected.",
    why: "One manifest that cannot be expressed in JSON must not make the whole list fail.",
    fix: "Catch translation errors for each item, and return that item in its stored format.",
    appliesTo: anyOf(acceptsAnything("native", "json"), acceptsAnything("native", "yaml")),
    check: scenario(writeEveryFormat({ readBy: "reads" })),
  }),
  coreMust({
    id: "CORE-075",
    title: "Listing a kind or namespace that has no resources returns an empty list, not an error.",
    why: "Callers list before anything exists, and an error would look like an outage.",
    fix: "Return no items when the system reports a missing table, directory or prefix.",
    check: scenario(verifyAll(), rewriteOne(), deleteOne(), saveListCursors()),
  }),
  coreMust({
    id: "CORE-076",
    title: "After every write, `resourceCount` equals the number of resources of all kinds.",
    why: "Quotas and dashboards use the count, and a count that drifts never recovers.",
    fix: "Derive the count from the size of the cache or index. Do not increment and decrement it.",
    check: scenario(applyAll(), verifyAll(), writeRandomly({ times: 12 })),
  }),
]);
