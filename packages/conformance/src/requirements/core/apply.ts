/** CORE: what apply and delete do, refuse and show. */

import { assertEqual, assertRejects } from "../../checkers/assertions.ts";
import type { CheckContext } from "../../runner/check-context.ts";
import { maxBodyBytesOf } from "../../fixtures/kind-claims.ts";
import { coreMust } from "../chapters.ts";
import { takesConditions } from "../takes-anything.ts";
import { malformedManifests } from "./malformed-manifests.ts";
import {
  back,
  climb,
  compare,
  conditions,
  everyFormat,
  fall,
  fill,
  namesakes,
  parallel,
  refuse,
  repeat,
  respell,
  scripted,
  shorten,
  sizes,
  times,
  unload,
} from "../../scenarios/index.ts";
import type { Requirement } from "../requirement.ts";

export const applyRequirements: readonly Requirement[] = [
  coreMust({
    id: "CORE-040",
    title:
      "`apply` tells whether it `created` or `replaced` the resource or left it `unchanged`, its full reference, and the revision that reads show from then on.",
    why: "Callers report what they did and guard their next write with the revision; a wrong one conflicts with nothing but itself.",
    fix: "Return the revision that is stored, with the reference after a kind's default namespace was put in.",
    check: scripted(fill, repeat, shorten),
  }),
  coreMust({
    id: "CORE-041",
    title:
      "Applying the bytes that are there already is `unchanged` and leaves the revision as it is; the same text in another format replaces it.",
    why: "Reconcilers apply the same manifest every few seconds; a new revision each time wakes every watcher for nothing.",
    fix: "Compare the new envelope, format and all, with the stored one after the preconditions and before the write.",
    check: scripted(fill, repeat, respell),
  }),
  coreMust({
    id: "CORE-042",
    title: "`apply` replaces a resource whole: nothing of the body before it is left.",
    why: "A field that somebody took out of a manifest must be gone; a merge keeps it in force.",
    fix: "Write the whole body; no deep merge, and no UPDATE of single columns.",
    check: scripted(fill, [sizes, 2], shorten),
  }),
  coreMust({
    id: "CORE-043",
    title:
      "A resource has a new revision after every change, never one that it had before: not when it changes back, not when it is deleted and created again.",
    why: "A revision that returns makes a stale `ifRevision` pass for a fresh one, and a lost update looks guarded.",
    fix: "Take revisions from a counter of the store that never goes back, or from random bits; not from a hash of the body or a count per resource.",
    check: scripted(back, back),
  }),
  coreMust({
    id: "CORE-049",
    title:
      "A body that is no manifest (broken syntax, several documents, duplicate keys, no apiVersion, kind or name, an alias bomb, no text at all) is `invalid_manifest` with outcome `none`.",
    why: "What is no manifest can never be read back as one, and the writer is the one who can mend it.",
    fix: "Use the SDK's adapters; a parser's defaults often take duplicate keys, several documents and alias bombs.",
    check: malformedManifestsAreRefused,
  }),
  coreMust({
    id: "CORE-050",
    title: "A refused `apply` leaves the resource, its revision and the count as they were.",
    why: "A refusal that has changed something makes a caller repeat what it should undo.",
    fix: "Check everything before the first write, and change memory only after the system has confirmed.",
    check: scripted(refuse, refuse),
  }),
  coreMust({
    id: "CORE-051",
    title:
      "Once `apply` or `delete` has resolved, every later `get`, `list` and `resourceCount` of the handle shows it.",
    why: "A caller that does not see its own write writes it again.",
    fix: "Resolve only after the mirror or index that reads use has the change, and let no cached read outlive a write.",
    check: scripted(everyFormat("reads"), fill, compare, [unload, 5]),
  }),
  coreMust({
    id: "CORE-052",
    title:
      "Writes of one resource that are issued without waiting take effect in the order in which they were issued.",
    why: "A caller that issues v1 and then v2 means v2 to stay.",
    fix: "Queue the writes of one resource in the order of the calls; an `await` of varying length before the queue reorders them.",
    check: scripted(...times(3, [parallel, 12])),
  }),
  coreMust({
    id: "CORE-080",
    title:
      "Once `delete` has resolved, the resource is gone from `get`, `list` and `resourceCount`; deleting it again is `not_found`.",
    why: "A resolved delete that has not happened yet makes the next create fail or vanish.",
    fix: "Resolve when the system has removed it, and where removal takes its time wait for the end.",
    check: scripted(climb, fall, fall),
  }),
  coreMust({
    id: "CORE-081",
    title:
      "`delete` removes that resource only, and none of the same name in another namespace or kind.",
    why: "A delete that matches too much is data loss.",
    fix: "Delete by the whole key: kind, namespace and name, with a missing namespace as a value of its own.",
    check: scripted(namesakes),
  }),
  coreMust({
    id: "CORE-082",
    title:
      "With `ifRevision`, `delete` removes exactly that revision; with another one it is `conflict`, with the reference, and the resource stays.",
    why: "Without it a cleanup deletes what somebody has just made anew.",
    fix: "Compare and remove as one step, as for `apply`.",
    appliesTo: takesConditions("delete"),
    check: scripted(conditions),
  }),
  coreMust({
    id: "CORE-083",
    title:
      "A resource that is applied after its deletion is `created`, with nothing of the one before.",
    why: "What is created after a delete must start clean, or old fields come back from the dead.",
    fix: "Look for tombstones and caches that are keyed by the reference alone.",
    check: scripted(back, back),
  }),
];

async function malformedManifestsAreRefused({ backend }: CheckContext): Promise<void> {
  const { capabilities } = backend;
  for (const { what, format, body } of malformedManifests()) {
    const own = maxBodyBytesOf(capabilities, format === "hcl" ? "Job" : "ConfigMap");
    const limit = Math.min(own, capabilities.maxBodyBytes);
    if (!capabilities.formats.includes(format) || body.length > limit) continue;
    const applying = `apply of ${what} as ${format}`;
    await assertRejects(backend.apply(format, body), "invalid_manifest", applying, {
      outcome: "none",
    });
  }
  assertEqual(backend.resourceCount(), 0, "resources after the refusals");
}
