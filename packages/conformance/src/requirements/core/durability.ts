/** CORE-100 to CORE-107: what an acknowledged write survives. */

import { applySamples, assertSamples } from "../../checks/fixtures/apply-manifests.ts";
import { warnOfReadableDirectory } from "../../checks/readable-files.ts";
import {
  applyAll,
  applyMany,
  applyOrDelete,
  applyOtherEncodings,
  applySimilarReferences,
  auditDriver,
  crashAndRecover,
  crashAtAcknowledgements,
  crashDuring,
  deleteMany,
  deleteOne,
  deletePrefixNames,
  optional,
  reopen,
  repeat,
  replaceAll,
  restoreWhileReading,
  rewriteOne,
  scenario,
  scenarioNeeding,
  verifyAll,
} from "../../checks/scenarios/index.ts";
import type { Context } from "../../stores/context.ts";
import { pluginAccessOf } from "../../subject/plugin-access.ts";
import { allOf } from "../applicability.ts";
import { coreMust, inSection } from "../chapters.ts";
import { acceptsAnything, declares, isDurable } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";
import { collidingReferences } from "./colliding-references.ts";

/**
 * One of these names exactly fills a file name. In others, an index block ends inside a multi-byte
 * character.
 */
const wide = Array.from({ length: 300 }, (_, i) => ({
  kind: "A",
  name: i < 130 ? "n".repeat(253 - i) : "\u{1f600}".repeat(250) + i,
}));

export const durabilityRequirements: readonly Requirement[] = inSection("persistence", [
  coreMust({
    id: "CORE-100",
    title:
      "After a durable store is closed and reopened, it has the same resources with the same bytes.",
    why: "Users rely on a durable store to keep their data across restarts.",
    fix: "Check what `close` flushes, what `load` filters out, and that both use the same location. If only the largest body fails, set the Driver's `maxEnvelopeBytes`: an envelope is larger than its body.",
    appliesTo: isDurable,
    handles: 3,
    cost: "basic",
    megabytes: 4,
    warnsAlone: true,
    check: stateSurvivesReopen,
  }),
  coreMust({
    id: "CORE-101",
    title:
      "A durable store keeps references that are not valid file names or database identifiers when it is closed and reopened.",
    why: "A reference can work in memory and still be lost because of the name that it gets in storage.",
    fix: "Encode the reference reversibly in the stored object's name. If that is too long, keep its start and append its hash. Store the reference in the value.",
    appliesTo: allOf(isDurable, acceptsAnything("native")),
    cost: "slow",
    reliesOn: ["CORE-100", "CORE-118"],
    check: scenarioNeeding(
      "reopen",
      applySimilarReferences({ field: "name", count: 100 }),
      applySimilarReferences({ field: "namespace", count: 100 }),
      applySimilarReferences({ field: "kind", count: 100 }),
      applyOrDelete({ description: "apply long names of every length", refs: wide, count: 300 }),
      reopen(),
      verifyAll(),
      deletePrefixNames(),
      reopen(),
    ),
  }),
  coreMust({
    id: "CORE-102",
    title: "An `apply` or `delete` that has resolved survives an immediate crash of the process.",
    why: "Once a write is acknowledged, the caller may discard its own copy.",
    fix: "Resolve after the system has the write, not when it is queued. Do not write behind or commit on a timer.",
    appliesTo: isDurable,
    handles: 6,
    cost: "basic",
    check: scenarioNeeding(
      "crash",
      ...repeat(2, crashAtAcknowledgements({ writes: 4 })),
      rewriteOne(),
      deleteOne(),
      crashAndRecover(),
    ),
  }),
  coreMust({
    id: "CORE-103",
    title:
      "After a crash during a write, the resource is in its old or its new state, never torn, and no other resource is affected.",
    why: "A half-written entry destroys both the old and the new version.",
    fix: "Write to a temporary file and rename it, or use a transaction. Never truncate in place.",
    appliesTo: isDurable,
    reliesOn: ["DUR-008", "DUR-011"],
    check: scenarioNeeding(
      "crash",
      applyAll(),
      ...repeat(4, crashDuring({ verb: "writes", count: 12 })),
    ),
  }),
  coreMust({
    id: "CORE-104",
    title:
      "After a reopen, no earlier revision of a resource is issued again, and none is accepted once the resource has changed.",
    why: "A client that holds a revision across a restart could overwrite a newer change.",
    fix: "Persist the revision counter, or add a new random component to revisions each time the store opens.",
    appliesTo: isDurable,
    cost: "basic",
    reliesOn: ["CORE-100"],
    check: scenarioNeeding(
      "reopen",
      rewriteOne(),
      reopen(),
      deleteOne(),
      rewriteOne(),
      reopen(),
      deleteOne(),
      reopen(),
      rewriteOne({ times: 3 }),
    ),
  }),
  coreMust({
    id: "CORE-106",
    title:
      "References that become equal when their fields are joined with a common separator, or truncated, are stored separately. Each survives a reopen, and deleting one leaves the others.",
    why: "`a/b` + `c` and `a` + `b/c` produce the same joined key, so one resource overwrites the other.",
    fix: "Escape the separator inside fields, or store the fields in separate columns or directories. Hash keys that exceed a length limit, and store the reference in the value.",
    appliesTo: allOf(isDurable, acceptsAnything("native")),
    cost: "basic",
    reliesOn: ["CORE-100"],
    check: scenarioNeeding(
      "reopen",
      applyOrDelete({
        description: "apply references that become equal when their fields are joined or truncated",
        refs: collidingReferences.flat(),
        count: 400,
      }),
      reopen(),
      verifyAll(),
      applyOrDelete({
        description: "delete one reference of each colliding group",
        refs: collidingReferences.map(([first]) => first),
        count: 100,
      }),
      reopen(),
    ),
  }),
  coreMust({
    id: "CORE-105",
    title:
      'With `durability: "power-loss"`, an `apply` or `delete` that has resolved survives a power loss.',
    why: "Data in the operating system's cache is lost when the power fails, even if it was acknowledged.",
    fix: 'Call fsync on the file and on its directory before resolving, or declare `durability: "process"`.',
    appliesTo: declares("durability", "power-loss"),
    cost: "basic",
    check: scenarioNeeding("cutPower", ...repeat(6, crashAtAcknowledgements({ writes: 3 }))),
  }),
  coreMust({
    id: "CORE-107",
    title:
      'With `durability: "none"`, a Driver without `changes` still stores every acknowledged write: its `load` or `read` returns what was put, and omits what was removed.',
    why: "`createBackend` serves reads from its cache. A driver that loses writes looks correct until the SDK has to read from it.",
    fix: "Make `put` and `remove` change the same storage that `load` and `read` return, and resolve only after the change. A store that needs no storage can use `createInMemoryBackend`.",
    // For durable stores, reopening tests the same thing.
    appliesTo: declares("durability", "none"),
    cost: "basic",
    check: scenario(
      applyAll(),
      auditDriver(),
      replaceAll(),
      deleteMany({ count: 5 }),
      auditDriver(),
      optional(restoreWhileReading({ count: 3 })),
      auditDriver(),
    ),
  }),
]);

async function stateSurvivesReopen(context: Context): Promise<void> {
  // The system may have its own size limit, which shows only once the backend's cache is gone.
  const samples = await applySamples(context, true);
  await assertSamples(await context.reopen(), samples, " after reopening the store");
  // CORE-029 gives a plugin this warning.
  if (pluginAccessOf(context.subject) === undefined) await warnOfReadableDirectory(context);
  await scenario(
    applyOtherEncodings(),
    reopen(),
    verifyAll(),
    applyMany({ count: 6 }),
    replaceAll(),
    deleteMany({ count: 2 }),
    reopen(),
  )(context);
}
