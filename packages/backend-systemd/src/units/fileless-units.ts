/**
 * Finds signs that a unit without a file is in use. A store that took it over would stop it, and
 * remove what belongs to it.
 */

import { isRunning } from "../manager.ts";
import type { SupervisorParts } from "../supervisor.ts";
import { instancePath, type RenderedUnit } from "./render-unit.ts";
import type { UnitLinks } from "./unit-links.ts";
import {
  instanceOf,
  isAmong,
  isDropIn,
  isMountPoint,
  isTemplate,
  templateOf,
} from "./unit-names.ts";

interface Sources extends Pick<SupervisorParts, "autoReload" | "files" | "manager"> {
  readonly links: UnitLinks;
  /** The store's units, by name. */
  readonly units: ReadonlyMap<string, RenderedUnit>;
}

/**
 * Says how another owner uses the unit. Returns undefined if none does, or if the store has the
 * unit already.
 */
export async function findForeignUse(name: string, sources: Sources): Promise<string | undefined> {
  const { files, units } = sources;
  if (isDropIn(name) || isTemplate(name) || units.has(name)) return undefined;
  if ((files.read(name) ?? files.read(instancePath(name))) !== undefined) return undefined;
  const path = needsNoFile(name) ? findForeignPath(name, sources) : undefined;
  if (path !== undefined) return `${path} is not this store's`;
  return name.endsWith(".slice")
    ? await findForeignMember(name, sources)
    : await findForeignRun(name, sources);
}

function needsNoFile(name: string): boolean {
  return instanceOf(name) !== undefined || isMountPoint(name) || name.endsWith(".slice");
}

function findForeignPath(name: string, { files, links }: Sources): string | undefined {
  const dropIn = files.dropInsOf(name).find((path) => !files.isOwn(path));
  return dropIn ?? links.findNamed(name);
}

async function findForeignRun(name: string, sources: Sources): Promise<string | undefined> {
  const { autoReload, manager, units } = sources;
  // Deleting the store's template stops its instances anyway.
  if (units.has(templateOf(name)) || (await manager.find(name)) === undefined) return undefined;
  if (!isRunning(await manager.load(name))) return undefined;
  if (!needsNoFile(name)) {
    // In these two cases, the store's own delete may have left the unit running.
    if (!autoReload || (await manager.property(name, "RefuseManualStop"))) return undefined;
  }
  return `${name} is active, and is not this store's`;
}

/** systemd creates a slice for the units that name it, and those may be the store's. */
async function findForeignMember(
  slice: string,
  { manager, units }: Sources,
): Promise<string | undefined> {
  const slices = new Set([slice]);
  // The loop also visits what it adds.
  for (const name of slices) {
    for (const member of (await manager.property<readonly string[]>(name, "RequiredBy")) ?? []) {
      if (member.endsWith(".slice")) slices.add(member);
      else if (!isAmong(member, units) && isRunning(await manager.load(member)))
        return `${slice} contains ${member}, which is not this store's`;
    }
  }
  return undefined;
}
