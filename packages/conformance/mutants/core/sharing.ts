/** Mutants that declare a private store but let two handles use the same storage. */

import type { Subject } from "@engenho/conformance";
import { createBackend, type LoadedEntry, referenceKey } from "@engenho/sdk";
import type { Mutant, Reached } from "../mutant.ts";

/** Storage that any number of handles write to, without a lock. */
type Place = Map<string, LoadedEntry>;

export const sharingMutants: readonly Mutant[] = [
  {
    id: "claims-private",
    title: "declares a private store but shares an unlocked directory",
    breaks: ["CORE-021"],
    says: /sees the first handle's resources; declare sharing "exclusive"/,
    make: unlocked(() => {}),
  },
  {
    id: "second-handle-truncates",
    title: "empties a directory that another handle has open",
    breaks: ["CORE-021"],
    says: /the first handle's write (?:is lost|was replaced by the second handle's) after both handles/,
    make: unlocked((place) => place.clear()),
  },
];

/** A durable store that calls `onSecond` when a second handle opens it. */
function unlocked(onSecond: (place: Place) => void): (reached: Reached) => Subject {
  return (reached) => {
    const places = new Map<string, Place>();
    const handles = new Map<Place, number>();
    const open: Subject["open"] = async ({ directory }) => {
      const place = places.get(directory) ?? new Map<string, LoadedEntry>();
      places.set(directory, place);
      const others = handles.get(place) ?? 0;
      handles.set(place, others + 1);
      if (others > 0) {
        reached();
        onSecond(place);
      }
      return await createBackend(
        {
          load: async () => ({ entries: [...place.values()] }),
          put: async (entry) => void place.set(referenceKey(entry.ref), entry),
          remove: async (ref) => void place.delete(referenceKey(ref)),
          close: async () => void handles.set(place, (handles.get(place) ?? 1) - 1),
        },
        { name: "unlocked", capabilities: { durability: "process", sharing: "private" } },
      );
    };
    return { name: "unlocked", open, reopen: open };
  };
}
