/** The order in which units are applied and deleted. Other kinds keep the order in which they were given. */

import { unitGroup } from "./unit-file.ts";

interface Named {
  readonly group: string;
  readonly kind: string;
  readonly name: string;
}

/** A service should not run without its settings, although systemd would start it. An instance is applied before a unit starts it. */
export function applyRank({ group, kind, name }: Named): number {
  if (group !== unitGroup) return 3;
  if (["DropIn", "Mount", "Slice", "Socket"].includes(kind)) return 0;
  if (name.endsWith("@")) return 1;
  return name.includes("@") ? 2 : 3;
}

/** The reverse, except that triggers go first: they could start a service again while it is being deleted. */
export function deleteRank(one: Named): number {
  const isTrigger = ["Automount", "Path", "Socket", "Timer"].includes(one.kind);
  return one.group === unitGroup && isTrigger ? -4 : -applyRank(one);
}
