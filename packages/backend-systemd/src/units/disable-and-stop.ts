/** The first step of a delete, which decides what other units stop with the deleted one. */

import { BackendError } from "@engenho/sdk";
import { isRunning, type Manager } from "../manager.ts";
import type { SupervisorParts } from "../supervisor.ts";
import type { UnitFiles } from "../unit-files.ts";
import { withDependents, wouldStopWith } from "./dependents.ts";
import { instancePath, type RenderedUnit } from "./render-unit.ts";
import type { UnitLinks } from "./unit-links.ts";
import { isTemplate, templateOf } from "./unit-names.ts";

export interface StopParts extends Pick<SupervisorParts, "autoReload" | "files" | "manager"> {
  readonly links: UnitLinks;
  /** The store's other units, by name. */
  readonly units: ReadonlyMap<string, RenderedUnit>;
  /** Aborted when the store closes. The next open then finishes the removal. */
  readonly signal: AbortSignal;
}

/**
 * Removes the unit's links, and waits until it has stopped or the signal is aborted. Returns the
 * loaded units that use its file.
 */
export async function disableAndStop(name: string, parts: StopParts): Promise<readonly string[]> {
  const { autoReload, links, manager, signal, units } = parts;
  const stopping: string[] = [];
  const afterReload: string[] = [];
  // Until the stops are queued, the reload of another delete would make systemd forget the links.
  const loaded = await manager.betweenReloads(async () => {
    links.removeAll(name, (linkName) => units.has(linkName));
    const users = autoReload ? await loadedUsers(name, parts) : [];
    for (const unit of users) {
      if (await mustForgetLinks(unit, manager)) afterReload.push(unit);
      else if (await queueStop(unit, parts)) stopping.push(unit);
    }
    return users;
  });
  if (afterReload.length > 0) await manager.reload();
  for (const unit of afterReload) if (await queueStop(unit, parts)) stopping.push(unit);
  await Promise.all(stopping.map((unit) => manager.untilStopped(unit, signal)));
  return loaded;
}

/** The warnings that `disableAndStop` would give for these loaded units. Changes nothing. */
export async function previewStops(
  units: readonly string[],
  { files, manager }: StopParts,
): Promise<readonly string[]> {
  const stopped = new Set<string>();
  for (const name of units) {
    const forgetsLinks = await mustForgetLinks(name, manager);
    const isSpared = (other: string): boolean =>
      forgetsLinks && files.locate(`${other}.requires/${name}`) !== undefined;
    for (const other of await wouldStopWith(name, manager, isSpared)) stopped.add(other);
  }
  return stopWarnings([...stopped], files);
}

/**
 * Until a reload, systemd follows the removed links. Usually that is right: a database must stop
 * before its mount. Only systemd knows the links, because an interrupted delete has already removed
 * them.
 */
async function mustForgetLinks(name: string, manager: Manager): Promise<boolean> {
  const state = await manager.load(name);
  // The link would undo the stop.
  if (state.UpheldBy.length > 0) return true;
  // A unit that has ended or failed takes nothing away, even if it is waiting to try again.
  if (!isRunning(state) || state.SubState === "auto-restart") return state.RequiredBy.length > 0;
  // Every service requires one of these targets.
  const stopped = await withDependents([name], manager);
  return stopped.has("sysinit.target") || stopped.has("basic.target");
}

/**
 * Returns false if systemd refuses the stop. A delete has no result that could carry a warning, and
 * may time out or be finished by an open, so the warning goes to the process.
 */
async function queueStop(name: string, { files, manager }: StopParts): Promise<boolean> {
  const others = await manager.queueStop(name).catch(async (error: unknown) => {
    if (!BackendError.is(error, "permission_denied")) throw error;
    const predicted = await wouldStopWith(name, manager);
    return (await manager.requestStop(name)) ? predicted : undefined;
  });
  for (const warning of stopWarnings(others ?? [], files))
    process.emitWarning(`${name}: ${warning}`, { code: "ENGENHO_STOPPED_UNITS" });
  return others !== undefined;
}

function stopWarnings(stopped: readonly string[], files: UnitFiles): readonly string[] {
  // A restore deletes several units at once, and each keeps its file until it has stopped.
  const isForeign = (unit: string): boolean =>
    [unit, instancePath(unit), templateOf(unit)].every((path) => files.read(path) === undefined);
  // Targets and slices run nothing themselves.
  const named = stopped.filter((unit) => !/\.(target|slice)$/.test(unit) && isForeign(unit));
  if (named.length === 0) return [];
  return [`its delete also stops units that are not this store's: ${named.toSorted().join(", ")}`];
}

/**
 * The unit if it is loaded, or the loaded instances of a template that have no file of their own.
 */
export async function loadedUsers(
  name: string,
  { files, manager }: StopParts,
): Promise<readonly string[]> {
  if (!isTemplate(name)) return (await manager.find(name)) === undefined ? [] : [name];
  return (await manager.instancesOf(name)).filter((unit) => files.locate(unit) === undefined);
}
