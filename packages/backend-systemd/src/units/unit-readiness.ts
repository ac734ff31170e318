/** Tells a unit that should be running and is not from one that has no reason to run. */

import type { LiveState } from "@engenho/sdk";
import { isRunning, type Manager, type UnitState } from "../manager.ts";
import type { SupervisorParts } from "../supervisor.ts";
import type { RenderedUnit } from "./render-unit.ts";
import { isDropIn, isTemplate, typeOf } from "./unit-names.ts";

/** `ready` is null for a unit that is idle or has completed, and for a template or a drop-in. */
export async function liveStateOf(
  unit: RenderedUnit,
  { inspect, manager }: Pick<SupervisorParts, "inspect" | "manager">,
): Promise<Omit<LiveState, "ref">> {
  const name = unit.starts ?? unit.name;
  if (isDropIn(name)) return { ready: null, reason: "drop-in", object: {} };
  if (isTemplate(name)) return { ready: null, reason: "template", object: {} };

  const state = await manager.load(name);
  const live = await inspect(name, typeOf(name));
  const isWaiting = unit.starts !== undefined && !isRunning(state);
  const failedDependency = isWaiting ? await failedDependencyOf(state, manager) : undefined;
  const object = {
    ...live.object,
    Unit: name,
    Enabled: unit.starts !== undefined,
    HasJob: state.Job[0] !== 0,
    FailedDependency: failedDependency ?? null,
  };
  if (live.ready) return { ...live, object };
  if (state.LoadState !== "loaded")
    return { ready: false, reason: `systemd cannot load it: ${state.LoadState}`, object };
  const hasFailed =
    live.object["ActiveState"] === "failed" || live.object["SubState"] === "auto-restart";
  if (!hasFailed && failedDependency !== undefined)
    return { ready: false, reason: `it needs ${failedDependency}, which has failed`, object };
  const excuse = hasFailed ? undefined : await excuseOf(name, unit, state, manager);
  return excuse === undefined ? { ...live, object } : { ready: null, reason: excuse, object };
}

/** A unit whose dependency fails is not failed itself, but only inactive. */
async function failedDependencyOf(state: UnitState, manager: Manager): Promise<string | undefined> {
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

/** Why it is right that the unit is not active. */
async function excuseOf(
  name: string,
  unit: RenderedUnit,
  state: UnitState,
  manager: Manager,
): Promise<string | undefined> {
  const endsByItself = await manager.endsByItself(name);
  if (isRunning(state)) return endsByItself ? "running" : undefined;
  if (unit.starts === undefined) return "idle";
  // systemd forgets the result of the conditions when it unloads an inactive unit.
  if (state.Conditions.length > 0 && !state.ConditionResult) return "its conditions are not met";
  if (endsByItself) return "completed";
  for (const trigger of state.TriggeredBy)
    if (isRunning(await manager.load(trigger))) return "idle";
  return undefined;
}
