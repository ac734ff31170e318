/**
 * The settings that the installed systemd knows. It ignores any other setting, and only logs a
 * warning.
 */

import { execFile } from "node:child_process";
import { promisify } from "node:util";
import type { Assignment } from "./unit-syntax.ts";

/** The type of each known setting, such as `BOOLEAN` or `OTHER`, by section and name. */
export type Settings = ReadonlyMap<string, ReadonlyMap<string, string>>;

/** What is wrong with a field that names no setting. */
export const unknownSetting =
  "is not a setting that the installed systemd knows: check its spelling";

/** The assignments whose setting is misspelled, removed, or newer than the installed systemd. */
export function unknownAssignments(
  assignments: readonly Assignment[],
  settings: Settings,
): readonly Assignment[] {
  return assignments.filter(
    ({ section, key }) => !key.startsWith("X-") && settings.get(section)?.has(key) === false,
  );
}

/**
 * Runs the systemd executable with a flag that only prints its settings. It does not contact the
 * running manager.
 */
export async function readSettings(): Promise<Settings> {
  const flag = "--dump-configuration-items";
  const { stdout } = await promisify(execFile)("/lib/systemd/systemd", [flag]);
  const settings = new Map<string, ReadonlyMap<string, string>>();
  for (const section of stdout.split(/^\[/m)) {
    const [title = "", ...lines] = section.split("\n");
    const types = lines.filter((line) => line !== "").map((line) => line.split("=", 2));
    settings.set(title.replace("]", ""), new Map(types as [name: string, type: string][]));
  }
  return settings;
}
