/** The order in which units are applied and deleted. */

import type { Ordering } from "./kind.ts";

/** The order of one kind of unit, such as `Service`. */
export function unitOrdering(kind: string): Ordering {
  const isTrigger = ["Automount", "Path", "Socket", "Timer"].includes(kind);
  return {
    applyRank: (name) => applyRank(kind, name),
    // The reverse, except that triggers go first: they could start a service again while it is
    // being deleted. Drop-ins go last, because their delete changes a unit that still exists.
    deleteRank(name) {
      if (isTrigger) return -1;
      return kind === "DropIn" ? 4 : -applyRank(kind, name);
    },
    // A drop-in is checked against its unit as it is now, and the same apply may create or change
    // that unit.
    mayRetryLater: ({ code }) => kind === "DropIn" && code === "invalid_manifest",
  };
}

/**
 * A service should not run without its settings, although systemd would start it. An instance is
 * applied before a unit starts it.
 */
function applyRank(kind: string, name: string): number {
  if (["DropIn", "Mount", "Slice", "Socket"].includes(kind)) return -3;
  if (name.endsWith("@")) return -2;
  return name.includes("@") ? -1 : 0;
}
