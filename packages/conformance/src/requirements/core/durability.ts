/** CORE 100–106: what an acknowledged write survives. */

import type { Capabilities } from "@engenho/sdk";
import { applySamples, assertSamples } from "../../fixtures/apply-manifests.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { coreMust } from "../chapters.ts";
import { collidingReferences } from "./colliding-references.ts";
import {
  acknowledge,
  alike,
  climb,
  compare,
  crash,
  fall,
  fill,
  kill,
  prune,
  respell,
  restart,
  scripted,
  scriptedWith,
  times,
  toggle,
} from "../../scenarios/index.ts";
import type { Requirement } from "../requirement.ts";
import { takesAnything } from "../takes-anything.ts";

const isDurable = ({ durability }: Capabilities): boolean => durability !== "none";

/** One of these just fits a file name; a block of an index ends within a letter of another. */
const wide = Array.from({ length: 300 }, (_, i) => ({
  kind: "A",
  name: i < 130 ? "n".repeat(253 - i) : "\u{1f600}".repeat(250) + i,
}));

export const durabilityRequirements: readonly Requirement[] = [
  coreMust({
    id: "CORE-100",
    title:
      "After a durable store is closed and reopened, it has the same resources with the same bytes.",
    why: "Users rely on a durable store to keep their data across restarts.",
    fix: "Check what `close` flushes, what `load` filters out, and that both use the same location.",
    appliesTo: isDurable,
    check: stateSurvivesReopen,
  }),
  coreMust({
    id: "CORE-101",
    title:
      "A durable store keeps references that are not valid file names or database identifiers when it is closed and reopened.",
    why: "A reference can work in memory and still be lost because of the name that it gets in storage.",
    fix: "Name stored objects by a hash of `referenceKey`, and read the reference from the envelope.",
    appliesTo: (...setup) => isDurable(setup[0]) && takesAnything(setup, "native"),
    check: scriptedWith(
      "reopen",
      [alike("name"), 100],
      [alike("namespace"), 100],
      [alike("kind"), 100],
      [toggle("apply long names of every length", wide), 300],
      restart,
      compare,
      prune,
      restart,
    ),
  }),
  coreMust({
    id: "CORE-102",
    title: "An `apply` or `delete` that has resolved survives an immediate crash of the process.",
    why: "Once a write is acknowledged, the caller may discard its own copy.",
    fix: "Resolve after the system has the write, not when it is queued. Do not write behind or commit on a timer.",
    appliesTo: isDurable,
    check: scriptedWith("crash", ...times(2, [acknowledge(), 4]), climb, fall, kill),
  }),
  coreMust({
    id: "CORE-103",
    title:
      "After a crash during a write, the resource is in its old or its new state, never torn, and no other resource is affected.",
    why: "A half-written entry destroys both the old and the new version.",
    fix: "Write to a temporary file and rename it, or use a transaction. Never truncate in place.",
    appliesTo: isDurable,
    check: scriptedWith("crash", fill, ...times(4, [crash, 12])),
  }),
  coreMust({
    id: "CORE-104",
    title:
      "After a reopen, no earlier revision of a resource is issued again, and none is accepted once the resource has changed.",
    why: "A client that holds a revision across a restart could overwrite a newer change.",
    fix: "Persist the revision counter, or add a new random component to revisions each time the store opens.",
    appliesTo: isDurable,
    check: scriptedWith("reopen", climb, restart, fall, climb, restart, fall, restart, [climb, 3]),
  }),
  coreMust({
    id: "CORE-106",
    title:
      "References that become equal when their fields are joined with a common separator, or truncated, are stored separately. Each survives a reopen, and deleting one leaves the others.",
    why: "`a/b` + `c` and `a` + `b/c` produce the same joined key, so one resource overwrites the other.",
    fix: "Escape the separator inside fields, or store the fields in separate columns or directories. Hash keys that exceed a length limit, and store the reference in the value.",
    appliesTo: (...setup) => isDurable(setup[0]) && takesAnything(setup, "native"),
    check: scriptedWith(
      "reopen",
      [
        toggle(
          "apply references that make the same text when joined or cut",
          collidingReferences.flat(),
        ),
        400,
      ],
      restart,
      compare,
      [
        toggle(
          "delete one of each group",
          collidingReferences.map(([first]) => first),
        ),
        100,
      ],
      restart,
    ),
  }),
  coreMust({
    id: "CORE-105",
    title:
      'With `durability: "power-loss"`, an `apply` or `delete` that has resolved survives a power loss.',
    why: "Data in the operating system's cache is lost when the power fails, even if it was acknowledged.",
    fix: 'Call fsync on the file and on its directory before resolving, or declare `durability: "process"`.',
    appliesTo: ({ durability }) => durability === "power-loss",
    check: scriptedWith("cutPower", ...times(6, [acknowledge(), 3])),
  }),
];

async function stateSurvivesReopen(context: CheckContext): Promise<void> {
  // A system below may have a limit of its own, which shows only once its memory is gone.
  const samples = await applySamples(context, true);
  await assertSamples(await context.reopen(), samples, " after opening the store again");
  await scripted(respell, restart)(context);
}
