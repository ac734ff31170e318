/** Which settings the installed systemd knows: it ignores every other one, with no more than a line in its log. */

import { execFile } from "node:child_process";
import { promisify } from "node:util";

/** The names of the settings of each section. */
export type Settings = ReadonlyMap<string, ReadonlySet<string>>;

/** Asks the program itself, which only prints them and reaches nothing that runs. */
export async function readSettings(): Promise<Settings> {
  const ask = promisify(execFile)("/lib/systemd/systemd", ["--dump-configuration-items"]);
  const sections = (await ask).stdout.split(/^\[/m).map((section) => section.split("\n"));
  const names = (items: string[]) => new Set(items.map((item) => item.replace(/=.*/, "")));
  return new Map(sections.map(([title = "", ...items]) => [title.replace("]", ""), names(items)]));
}
