/** Stops a unit, and removes its file, links and drop-ins. */

import type { SupervisorParts } from "../supervisor.ts";
import { instancePath, type RenderedUnit } from "./render-unit.ts";
import type { UnitLinks } from "./unit-links.ts";
import { isDropIn, isTemplate, unitOf } from "./unit-names.ts";

export interface RemovalParts extends Pick<SupervisorParts, "autoReload" | "files" | "manager"> {
  readonly links: UnitLinks;
  /** The store's other units, by name. */
  readonly units: ReadonlyMap<string, RenderedUnit>;
  /** Aborted when the store closes. The next open then finishes the removal. */
  readonly signal: AbortSignal;
}

export async function removeUnit(name: string, parts: RemovalParts): Promise<void> {
  const { autoReload, files, links, manager, signal, units } = parts;
  // A file that has replaced or masked the store's makes the unit somebody else's.
  if (files.read(name) === undefined && files.locate(name) !== undefined) return;
  links.removeAll(name, (linkName) => units.has(linkName));

  // Stop the units while their file exists, so that their stop commands run.
  const loaded = autoReload ? await loadedUsers(name, parts) : [];
  await Promise.all(loaded.map((unit) => manager.stop(unit, signal)));
  if (signal.aborted) return;
  await Promise.all(loaded.map((unit) => manager.resetFailed(unit)));

  // The file goes last, so that the next open can find whatever a crash leaves.
  if (files.hasDropIns(name)) await removeDropIns(name, parts);
  files.remove(instancePath(name));
  files.remove(name);
  if (loaded.length > 0) await manager.reload();
}

/** The unit if it is loaded, or the loaded instances of a template that have no file of their own. */
async function loadedUsers(
  name: string,
  { files, manager }: RemovalParts,
): Promise<readonly string[]> {
  if (!isTemplate(name)) return (await manager.find(name)) === undefined ? [] : [name];
  return (await manager.instancesOf(name)).filter((unit) => files.locate(unit) === undefined);
}

/** Drop-ins would otherwise apply to the next unit of this name. Those that are resources of the store stay. */
async function removeDropIns(name: string, { files, manager, units }: RemovalParts): Promise<void> {
  const paths = [...units.keys()].filter((other) => isDropIn(other) && unitOf(other) === name);
  const kept = paths.map((path) => ({ path, file: files.read(path) }));
  await manager.revert(name);
  for (const { path, file } of kept)
    if (file !== undefined)
      await files.write({ name: path, text: file.text, links: [] }, file.revision);
}
