/**
 * Finds the unit whose failure keeps another from running. systemd leaves that other unit inactive,
 * and does not say why.
 */

import type { Manager, UnitState } from "../manager.ts";

/** Returns a failed unit that this one requires, directly or through other inactive units. */
export async function failedDependencyOf(
  state: UnitState,
  manager: Manager,
): Promise<string | undefined> {
  const needed = new Set([...state.Requires, ...state.BindsTo]);
  // The loop also visits what it adds.
  for (const name of needed) {
    const { ActiveState, Requires, BindsTo } = await manager.load(name);
    if (ActiveState === "failed") return name;
    if (ActiveState === "inactive")
      for (const other of [...Requires, ...BindsTo]) needed.add(other);
  }
  return undefined;
}
