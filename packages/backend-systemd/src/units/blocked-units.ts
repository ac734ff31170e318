/** Finds the store's enabled units that are down because of a unit that is about to be applied. */

import { isRunning } from "../manager.ts";
import type { SupervisorParts } from "../supervisor.ts";
import { failedDependencyOf } from "./failed-dependency.ts";
import type { RenderedUnit } from "./render-unit.ts";
import type { UnitLinks } from "./unit-links.ts";
import { isTemplate } from "./unit-names.ts";

interface Sources extends Pick<SupervisorParts, "manager"> {
  readonly links: UnitLinks;
  readonly units: ReadonlyMap<string, RenderedUnit>;
}

/**
 * Returns the triggers that failed when the unit was deleted, or the units that require it if it
 * has failed.
 */
export async function blockedBy(
  name: string,
  { links, manager, units }: Sources,
): Promise<readonly RenderedUnit[]> {
  // Both cases keep the unit loaded.
  if (isTemplate(name) || (await manager.find(name)) === undefined) return [];
  const { ActiveState, LoadState, TriggeredBy } = await manager.load(name);
  const isDeleted = LoadState === "not-found";
  if (!isDeleted && ActiveState !== "failed") return [];

  const blocked: RenderedUnit[] = [];
  const candidates = isDeleted
    ? TriggeredBy.flatMap((one) => units.get(one) ?? [])
    : [...units.values()];
  for (const unit of candidates) {
    if (unit.starts === undefined || links.missing(unit).length > 0) continue;
    const state = await manager.load(unit.starts);
    if (isRunning(state)) continue;
    const isBlocked = isDeleted
      ? state.ActiveState === "failed"
      : (await failedDependencyOf(state, manager)) === name;
    if (isBlocked) blocked.push(unit);
  }
  return blocked;
}
