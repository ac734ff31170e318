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
      "A durable store that is closed and opened again has the same resources, with the same bytes, as before.",
    why: "A store that loses or changes resources over a restart is a cache.",
    fix: "Look at what `close` flushes, what `load` filters out, and whether both use the same place.",
    appliesTo: isDurable,
    check: stateSurvivesReopen,
  }),
  coreMust({
    id: "CORE-101",
    title: "So do references that no file system or database would take as a name.",
    why: "A reference may live well in memory and still be lost by the name that it gets on disk.",
    fix: "Name what is stored by a hash of `referenceKey`, which fits every system, and read the reference from the envelope.",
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
    title:
      "An apply or delete that has resolved survives the sudden end of the process at that very moment.",
    why: "Acknowledged means that the caller has thrown its own copy away.",
    fix: "Resolve after the write has reached the system, not when it was queued; no write-behind, no commit by timer.",
    appliesTo: isDurable,
    check: scriptedWith("crash", ...times(2, [acknowledge(), 4]), climb, fall, kill),
  }),
  coreMust({
    id: "CORE-103",
    title:
      "Whatever a sudden end interrupts is old or new when the store is opened again: never torn, never anything else, and no other resource is affected.",
    why: "A half-written entry is worse than an old one: it is neither what was nor what is.",
    fix: "Write aside and rename, or use a transaction; never truncate in place.",
    appliesTo: isDurable,
    check: scriptedWith("crash", fill, ...times(4, [crash, 12])),
  }),
  coreMust({
    id: "CORE-104",
    title:
      "No revision from before a store was opened again is valid for a resource that has changed since, and none is given out again.",
    why: "A client that held a revision over the restart would overwrite a newer change.",
    fix: "Store the counter or the revisions with the entries, or begin each opening with a fresh random part.",
    appliesTo: isDurable,
    check: scriptedWith("reopen", climb, restart, fall, climb, restart, fall, restart, [climb, 3]),
  }),
  coreMust({
    id: "CORE-106",
    title:
      "References whose fields, joined by any usual separator or cut to any length, make the same text are kept apart by what is stored: each is there after the store is opened anew, and deleting one leaves the others.",
    why: "`a/b` + `c` and `a` + `b/c` make the same joined key, and one overwrites the other.",
    fix: "Encode the separator inside fields, or keep the fields in columns or directories of their own; where a name has a limit, use a hash beyond it, with the reference stored inside.",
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
      "An apply or delete that has resolved survives the loss of power, where `durability` is `power-loss`.",
    why: "What sits in the operating system's cache when power is lost is gone, although it was acknowledged.",
    fix: 'Call fsync on the file and on the directory that holds it before resolving, or claim `durability: "process"`.',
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
