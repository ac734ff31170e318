/** Lists over several parts: resources, page by page if asked, and kinds. */

import {
  compareReferences,
  type ListOptions,
  type ReadOptions,
  type ResourceList,
  type StoreBackend,
} from "@engenho/sdk";
import { joinCursors } from "./cursors.ts";
import type { Gate } from "./gate.ts";
import { readParts } from "./joined-read.ts";
import { withoutPosition } from "./positions.ts";
import type { Placement } from "./routing.ts";

type ListPart = (part: StoreBackend, options: ListOptions) => Promise<ResourceList>;

/** The first `limit` items of the whole are among the first `limit` of each part. */
export async function joinLists(
  gate: Gate,
  placement: Placement,
  parts: readonly StoreBackend[],
  options: ListOptions,
  list: ListPart,
): Promise<ResourceList> {
  const { limit } = options;
  const listPlaced: ListPart = async (part, given) => {
    const page = await list(part, given);
    const items = page.items.filter(({ ref }) => placement.partOf(ref) === part);
    if (page.more !== true || items.length > (limit ?? 0)) return { ...page, items };
    // What others wrote to the wrong part has used up the page.
    const { limit: _, ...unlimited } = given;
    return listPlaced(part, unlimited);
  };
  // One item more shows whether others follow.
  const asked = limit === undefined ? options : { ...options, limit: limit + 1 };
  const lists = await readParts(gate, parts, options, (part, { signal }) =>
    listPlaced(part, { ...asked, ...(signal && { signal }) }),
  );
  const cursor = joinCursors(placement, new Map(lists.map(([part, one]) => [part, one.cursor])));
  const items = lists.flatMap(([, one]) => one.items.map(withoutPosition));
  if (lists.length > 1) items.sort((a, b) => compareReferences(a.ref, b.ref));
  if (limit === undefined) return { items, cursor };
  return { items: items.slice(0, limit), cursor, more: items.length > limit };
}

/** Leaves out what a part has of a kind that is not routed to it. */
export async function joinKinds(
  gate: Gate,
  placement: Placement,
  options: ReadOptions,
): Promise<readonly string[]> {
  const answers = await readParts(gate, placement.parts, options, async (part, given) =>
    part.kinds?.(given),
  );
  const routed = answers.flatMap(([part, kinds = []]) =>
    kinds.filter((kind) => placement.partsOf(kind).includes(part)),
  );
  return [...new Set(routed)].sort((a, b) =>
    compareReferences({ kind: a, name: "" }, { kind: b, name: "" }),
  );
}
