/** The order in which units are applied and deleted. Other kinds keep the order in which they were given. */

import type { BackendError } from "@engenho/sdk";
import type { ReadManifest } from "../files/read-files.ts";
import { groupOf } from "../kinds/definitions.ts";
import { unitGroup } from "./unit-file.ts";

interface Named {
  readonly group: string;
  readonly kind: string;
  readonly name: string;
}

/** A service should not run without its settings, although systemd would start it. An instance is applied before a unit starts it. */
function applyRank({ group, kind, name }: Named): number {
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

export function rankOf({ apiVersion, kind, ref }: ReadManifest): number {
  return applyRank({ group: groupOf(apiVersion), kind, name: ref.name });
}

/** A drop-in is checked against its unit as it is now, and the same apply may create or change that unit. */
export function mayNeedLaterUnit(
  { apiVersion, kind }: ReadManifest,
  { code }: BackendError,
): boolean {
  return groupOf(apiVersion) === unitGroup && kind === "DropIn" && code === "invalid_manifest";
}
