/** The settings of a mount unit that decide what is mounted, and what a change of them needs. */

import { basename } from "node:path";
import { isDeepStrictEqual } from "node:util";
import type { UnitFiles } from "../unit-files.ts";
import { lastAssignment, readAssignments } from "./unit-syntax.ts";

export interface MountSettings {
  readonly type: string;
  readonly options: readonly string[];
  /** `What`, and the settings of the program that mounts it, as lines of a unit file. */
  readonly others: readonly string[];
}

/** systemd reads these when it needs them, so a reload is enough. */
const settingsOfSystemd = /^(Where|DirectoryMode|LazyUnmount|ForceUnmount|TimeoutSec|X-.*)$/;
const optionsOfSystemd = /^(|defaults|auto|noauto|nofail|_netdev|x-systemd\..*)$/;

/** A remount sets these flags as they are given, and clears them otherwise. */
const flags = /^(ro|rw|(no)?(exec|suid|dev))$/;
/** A remount of a tmpfs changes these, but keeps their values if they are left out. */
const limits = /^(size|nr_blocks|nr_inodes)=/;

/**
 * Reads the unit's file and its drop-ins. Returns undefined if it has no file.
 *
 * @param read Returns the text of a file, by its path in a unit directory.
 */
export function readMountSettings(
  name: string,
  files: UnitFiles,
  read: (path: string) => string | undefined = (path) => files.readAny(path),
): MountSettings | undefined {
  const text = read(name);
  if (text === undefined) return undefined;
  const dropIns = new Set(files.dropInsOf(name).map((path) => `${name}.d/${basename(path)}`));
  const assignments = readAssignments([text, ...[...dropIns].toSorted().map(read)].join("\n\n"));
  const valueOf = (key: string): string => lastAssignment(assignments, "Mount", key)?.value ?? "";
  const others = assignments
    .filter(({ section, key }) => section === "Mount" && !settingsOfSystemd.test(key))
    .filter(({ key }) => !["What", "Type", "Options"].includes(key))
    .map(({ key, value }) => `${key}=${value}`);
  return {
    type: valueOf("Type"),
    options: valueOf("Options")
      .split(",")
      .filter((option) => !optionsOfSystemd.test(option)),
    others: [`What=${valueOf("What")}`, ...others.toSorted()],
  };
}

/** Whether a remount gives a tmpfs the new settings. It ignores some options, such as `mode`. */
export function canRemount(before: MountSettings, after: MountSettings): boolean {
  const fixedPart = (settings: MountSettings): MountSettings => ({
    ...settings,
    options: settings.options.filter((one) => !flags.test(one) && !limits.test(one)).toSorted(),
  });
  const limitsOf = ({ options }: MountSettings): readonly string[] =>
    options.flatMap((option) => limits.exec(option)?.[1] ?? []);
  return (
    before.type === "tmpfs" &&
    isDeepStrictEqual(fixedPart(before), fixedPart(after)) &&
    limitsOf(before).every((limit) => limitsOf(after).includes(limit))
  );
}
