/** The settings that the installed systemd knows. It ignores any other setting, and only logs a warning. */

import { execFile } from "node:child_process";
import { promisify } from "node:util";

/** The names of the known settings, by section. */
export type Settings = ReadonlyMap<string, ReadonlySet<string>>;

/** Runs the systemd executable with a flag that only prints its settings. It does not contact the running manager. */
export async function readSettings(): Promise<Settings> {
  const flag = "--dump-configuration-items";
  const { stdout } = await promisify(execFile)("/lib/systemd/systemd", [flag]);
  const settings = new Map<string, ReadonlySet<string>>();
  for (const section of stdout.split(/^\[/m)) {
    const [title = "", ...lines] = section.split("\n");
    const names = lines.map((line) => line.replace(/=.*/, ""));
    settings.set(title.replace("]", ""), new Set(names));
  }
  return settings;
}
