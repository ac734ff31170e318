/** The conditions that a life puts on its writes. */

import {
  type Capabilities,
  referenceKey,
  type ResourceRef,
  type Revision,
  type WriteOptions,
} from "@engenho/sdk";
import { preconditionsOf } from "../fixtures/kind-claims.ts";
import type { Model } from "./model.ts";
import type { Random } from "./random.ts";

/** What a write is given, whether it lets the write through, and how a story tells it. */
export interface Condition {
  readonly options: WriteOptions | undefined;
  readonly holds: boolean;
  readonly text: string;
}

export const unconditional: Condition = { options: undefined, holds: true, text: "" };

/** None, one that holds, or the revision of another time or place, as far as the backend takes them. */
export function anyCondition(
  random: Random,
  claims: Capabilities,
  model: Model,
  ref: ResourceRef,
  verb: "apply" | "delete",
): Condition {
  const preconditions = preconditionsOf(claims, ref.kind);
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
    return over(present.revision, true, " over its revision");
  // Until it is told, any revision may be the present one.
  if (present !== undefined && present.revision === undefined) return unconditional;
  const wrong = [...stale, ...foreign].filter((revision) => revision !== present?.revision);
  if (wrong.length === 0) return unconditional;
  const revision = random.pick(wrong);
  const whose = stale.includes(revision)
    ? "an earlier revision"
    : "the revision of another resource";
  return over(revision, false, ` over ${whose}`);
}

/** That the resource has this revision. */
export function over(revision: Revision | "absent", holds: boolean, text: string): Condition {
  return { options: { ifRevision: revision }, holds, text };
}
