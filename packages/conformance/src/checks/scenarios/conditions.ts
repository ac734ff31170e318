/** Preconditions for a scenario's writes. */

import {
  type Capabilities,
  referenceKey,
  type ResourceRef,
  type Revision,
  type WriteOptions,
} from "@engenho/sdk";
import { preconditionsOf } from "../fixtures/kind-capabilities.ts";
import type { Model } from "./model.ts";
import type { Random } from "./random.ts";

/** A write's options, whether its precondition is satisfied, and its description for the trace. */
export interface Condition {
  readonly options: WriteOptions | undefined;
  readonly holds: boolean;
  readonly text: string;
}

export const unconditional: Condition = { options: undefined, holds: true, text: "" };

/**
 * Picks a supported precondition at random: none, a satisfied one, a stale revision, or another
 * resource's revision.
 */
export function anyCondition(
  random: Random,
  capabilities: Capabilities,
  model: Model,
  ref: ResourceRef,
  verb: "apply" | "delete",
): Condition {
  const preconditions = preconditionsOf(capabilities, ref.kind);
  const present = model.present.get(referenceKey(ref));
  if (random.chance(0.4)) return unconditional;
  if (verb === "apply" && preconditions.includes("create") && random.chance(0.4)) {
    const options = { ifRevision: "absent" } as const;
    return { options, holds: present === undefined, text: ' with ifRevision "absent"' };
  }
  if (!preconditions.includes(verb === "apply" ? "replace" : "delete")) return unconditional;
  const stale = model.staleRevisions(referenceKey(ref));
  const foreign = [...model.present.values()].flatMap(({ entry, revision }) =>
    entry.ref.name === ref.name && revision !== undefined ? [revision] : [],
  );
  if (present?.revision !== undefined && random.chance(0.6))
    return withRevision(present.revision, true, " with its current revision as ifRevision");
  // Until a call shows the current revision, any revision might be the current one.
  if (present !== undefined && present.revision === undefined) return unconditional;
  const wrong = [...stale, ...foreign].filter((revision) => revision !== present?.revision);
  if (wrong.length === 0) return unconditional;
  const revision = random.pick(wrong);
  const whose = stale.includes(revision) ? "a stale revision" : "the revision of another resource";
  return withRevision(revision, false, ` with ${whose} as ifRevision`);
}

/** The precondition that the resource has this revision. */
export function withRevision(
  revision: Revision | "absent",
  holds: boolean,
  text: string,
): Condition {
  return { options: { ifRevision: revision }, holds, text };
}
