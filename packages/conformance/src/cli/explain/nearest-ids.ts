/** Suggests requirement ids for a mistyped one. */

import { editDistance } from "../edit-distance.ts";

/** Up to three ids, closest first. */
export function nearestIds(wanted: string, ids: readonly string[]): readonly string[] {
  const distances = ids.map((id) => ({ id, distance: editDistance(wanted.toUpperCase(), id) }));
  // The sort is stable, so ties keep the suite's order.
  return distances
    .toSorted((a, b) => a.distance - b.distance)
    .slice(0, 3)
    .map(({ id }) => id);
}
