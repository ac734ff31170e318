/** Lists resources and kinds across several parts. */

import {
  type ApiResource,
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

/**
 * Merges one page from each part. That is enough: the first `limit` items overall are among the
 * first `limit` of each part.
 */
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
    // Resources that another client wrote to the wrong part have filled the page, so list without a
    // limit.
    const { limit: _, ...unlimited } = given;
    return listPlaced(part, unlimited);
  };
  // One extra item shows whether there is a next page.
  const request = limit === undefined ? options : { ...options, limit: limit + 1 };
  const lists = await readParts(gate, parts, options, (part, { signal }) =>
    listPlaced(part, { ...request, ...(signal && { signal }) }),
  );
  const cursor = joinCursors(placement, new Map(lists.map(([part, one]) => [part, one.cursor])));
  const items = lists.flatMap(([, one]) => one.items.map(withoutPosition));
  if (lists.length > 1) items.sort((a, b) => compareReferences(a.ref, b.ref));
  if (limit === undefined) return { items, cursor };
  return { items: items.slice(0, limit), cursor, more: items.length > limit };
}

/** Ignores kinds that a part contains but that are not routed to it. */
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

/**
 * Returns the kinds that the parts' systems serve, as far as they are routed to those parts. For a
 * duplicate, the first part wins.
 */
export async function joinApiResources(
  placement: Placement,
  options: ReadOptions,
): Promise<readonly ApiResource[]> {
  const answers = placement.parts.map(async (part) => {
    const served = (await part.apiResources?.(options)) ?? [];
    return served.filter(({ referenceKind: kind, namespaced }) =>
      namespaced
        ? placement.partsOf(kind).includes(part)
        : placement.partOf({ kind, name: "" }) === part,
    );
  });
  const byKind = Map.groupBy(
    (await Promise.all(answers)).flat(),
    ({ group, kind }) => `${group}/${kind}`,
  );
  return [...byKind.values()].flatMap((same) => same.slice(0, 1));
}
