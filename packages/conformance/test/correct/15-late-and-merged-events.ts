/**
 * A handle sees external writes late, merges consecutive replacements of a resource, and reorders
 * changes to different resources.
 *
 * Why this is correct: only `reads: "linearizable"` requires immediate visibility (CORE-018).
 * External changes may be merged, and events for different resources have no order.
 */

import { defineSubject, type StoreContext } from "@engenho/conformance";
import { createBackend, referenceKey, type StoreBackend, type StoreChange } from "@engenho/sdk";
import { SharedSystem, type Reported } from "./systems.ts";

/** The systems with open handles, by directory. Closing the last handle removes the system. */
const systems = new Map<string, { readonly system: SharedSystem; handles: number }>();

async function openHandle({ directory }: StoreContext): Promise<StoreBackend> {
  const place = systems.get(directory) ?? { system: new SharedSystem(), handles: 0 };
  systems.set(directory, place);
  place.handles++;
  const closed = (): void => {
    if (--place.handles === 0) systems.delete(directory);
  };
  return await createBackend(place.system.driver(closed, { lag: 4, arrange }), {
    name: "late-news",
    capabilities: { reads: "read-your-writes" },
  });
}

/**
 * Groups changes by resource in reverse order, and drops external puts that a later one replaces.
 */
function arrange(reported: readonly Reported[]): StoreChange[] {
  const byResource = Map.groupBy(reported, ({ change }) => keyOf(change));
  return [...byResource.values()]
    .toReversed()
    .flatMap((changes) =>
      changes
        .filter((one, index) => !(isOthersPut(one) && isOthersPut(changes[index + 1])))
        .map(({ change }) => change),
    );
}

function isOthersPut(reported: Reported | undefined): boolean {
  return reported !== undefined && !reported.isOwn && reported.change.type === "put";
}

function keyOf(change: StoreChange): string {
  if (change.type === "put") return referenceKey(change.entry.ref);
  return change.type === "remove" ? referenceKey(change.ref) : "";
}

export default defineSubject({
  name: "late and merged news",
  open: openHandle,
  reopen: openHandle,
});
