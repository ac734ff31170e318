/** Keeps a restart from emptying a tmpfs. */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { SupervisorParts } from "../supervisor.ts";
import type { EarlierMounts } from "./earlier-mounts.ts";
import { readMountSettings } from "./mount-settings.ts";

export interface MemoryParts extends Pick<SupervisorParts, "files" | "manager" | "root"> {
  readonly earlierMounts: EarlierMounts;
}

/** Returns why these running units must not be stopped, if one is a tmpfs that holds files. */
export async function lossOfFiles(
  units: readonly string[],
  { earlierMounts, files, manager, root }: MemoryParts,
): Promise<string | undefined> {
  for (const name of units.filter((unit) => unit.endsWith(".mount"))) {
    const type = await manager.setting<string>(name, "Mount", "Type");
    if (type !== "tmpfs" && type !== "ramfs") continue;
    // A bind mount shows the type of its source, which keeps the files.
    const settings =
      (await earlierMounts.read(name))?.settings[0] ?? readMountSettings(name, files);
    if (settings?.options.some((option) => option === "bind" || option === "rbind")) continue;
    const where = await manager.setting<string>(name, "Mount", "Where");
    if (!isEmpty(join(root, where)))
      return `the change needs a restart, which would empty the ${type} at ${where}: move its files away, and apply again`;
  }
  return undefined;
}

/** A directory that this user cannot read may hold files. */
function isEmpty(directory: string): boolean {
  try {
    return readdirSync(directory).length === 0;
  } catch {
    return false;
  }
}
