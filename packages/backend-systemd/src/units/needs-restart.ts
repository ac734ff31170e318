/** Decides whether a running unit is restarted after a change. */

import { isRunning, type Manager, type UnitState } from "../manager.ts";

/**
 * True, except for a mount, which `MountUpdater` handles, and for a calendar timer that has elapsed
 * and has no stamp file. systemd 252 runs the service of such a timer at its restart, and the
 * reload has already given it its new schedule.
 */
export async function needsRestart(
  name: string,
  { SubState, Conditions, Asserts, Triggers }: UnitState,
  manager: Manager,
): Promise<boolean> {
  if (name.endsWith(".mount")) return false;
  if (!name.endsWith(".timer") || !["waiting", "running"].includes(SubState)) return true;
  // Only a start checks conditions, creates the stamp file, and resets a monotonic timer.
  if (Conditions.length > 0 || Asserts.length > 0) return true;
  if (await manager.setting<boolean>(name, "Timer", "Persistent")) return true;
  if ((await manager.setting<unknown[]>(name, "Timer", "TimersMonotonic")).length > 0) return true;
  if (Number(await manager.setting<bigint>(name, "Timer", "LastTriggerUSec")) === 0) return true;
  // A timer that got another service while the first was active would wait for its end forever.
  // Its state is read again, because its job may have ended just now.
  for (const service of Triggers) if (isRunning(await manager.load(service))) return false;
  return (await manager.load(name)).SubState !== "waiting";
}
