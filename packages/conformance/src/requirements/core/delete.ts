/** CORE 080–084: delete. */

import { back, climb, conditions, fall, namesakes, scripted } from "../../harness/lives/index.ts";
import type { Requirement } from "../requirement.ts";
import { coreMust } from "./must.ts";
import { takesConditions } from "../takes-anything.ts";

export const deleteRequirements: readonly Requirement[] = [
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
