/** Finds resources that are stored in the wrong part, which happens when the routes change. */

import {
  BackendError,
  formatReference,
  referenceKey,
  type ResourceRef,
  type SnapshotEntry,
  type StoreBackend,
} from "@engenho/sdk";
import { namespacedKinds } from "@engenho/sdk/internal";
import type { Assembly } from "./assemble.ts";
import { contentOf, definedKinds } from "./part-content.ts";

export interface Misplaced {
  /** The reference under which it is stored. */
  readonly ref: ResourceRef;
  readonly envelope: Uint8Array;
  readonly from: StoreBackend;
  /**
   * The reference that the mix uses. It differs if the resource was stored before a default
   * namespace was set.
   */
  readonly full: ResourceRef;
  readonly to: StoreBackend;
  /** The envelopes that the move may replace in the target. Default: none. */
  readonly replaceable?: readonly Uint8Array[];
}

/** What the parts hold, compared with the routes. */
export interface Survey {
  readonly misplaced: readonly Misplaced[];
  /** Everything that could be read in each part. */
  readonly held: ReadonlyMap<StoreBackend, readonly SnapshotEntry[]>;
  /** The parts that could not be read in full, each with the reason. */
  readonly unreadable: ReadonlyMap<StoreBackend, string>;
}

/** How many resources an error message lists. */
const maxListed = 10;

/**
 * @param targetOf Replaces the routes. A resource for which it returns undefined stays.
 * @throws BackendError `conflict` for resources that the mix cannot hold. It would hide them, and a
 *   restore would delete them.
 */
export async function findMisplaced(
  { routing, domain, retired }: Assembly,
  targetOf: (ref: ResourceRef) => StoreBackend | undefined = (ref) => routing.partOf(ref),
): Promise<Survey> {
  const held = new Map<StoreBackend, readonly SnapshotEntry[]>();
  const misplaced: Misplaced[] = [];
  const unreadable = new Map<StoreBackend, string>();
  const hidden: string[] = [];
  const parts = [...routing.parts, ...retired];
  const isDamaged = parts.some((part) => part.diagnostics().counts.damaged > 0);
  const defined = isDamaged ? await definedKinds(parts) : [];
  const likelyKinds = [
    ...new Set([...routing.namedKinds, ...namespacedKinds, ...defined, "Namespace"]),
  ];
  for (const from of parts) {
    const mayLeave = (kind: string): boolean => routing.partsOf(kind).some((to) => to !== from);
    const { entries, problem } = await contentOf(from, likelyKinds.filter(mayLeave));
    if (problem !== undefined) unreadable.set(from, problem);
    held.set(from, entries);
    for (const { ref, envelope } of entries) {
      try {
        const full = domain.reference(ref);
        const to = targetOf(full) ?? from;
        if (to !== from || full.namespace !== ref.namespace)
          misplaced.push({ ref, envelope, from, full, to });
      } catch (error) {
        if (!BackendError.is(error, "invalid_reference")) throw error;
        hidden.push(`${formatReference(ref)} is in ${from.name}, but ${error.reason}`);
      }
    }
  }
  if (hidden.length === 0) return { misplaced, held, unreadable };
  const reason = `the parts contain resources that the mix cannot hold, and a restore would delete them; add a route for them: ${shortened(hidden).join(", ")}`;
  throw new BackendError("conflict", reason, { verb: "open" });
}

/** The misplaced resources that are also in their target, as during a move. */
export function withCopies({ misplaced, held }: Survey): readonly Misplaced[] {
  if (misplaced.length === 0) return [];
  const keysOf = (entries: readonly SnapshotEntry[]): ReadonlySet<string> =>
    new Set(entries.map(({ ref }) => referenceKey(ref)));
  const keys = new Map([...held].map(([part, entries]) => [part, keysOf(entries)]));
  return misplaced.filter(({ full, to }) => keys.get(to)?.has(referenceKey(full)));
}

/** Returns a `conflict` that lists the resources. */
export function misplacedError(
  misplaced: readonly Misplaced[],
  advice: string = 'set misplaced: "move" to move them',
): BackendError {
  const [problem, ...named] = describeMisplaced(misplaced);
  return new BackendError("conflict", `${problem}: ${named.join(", ")}; ${advice}`, {
    verb: "open",
  });
}

/** Says what is wrong, and then where the first resources are. */
export function describeMisplaced(misplaced: readonly Misplaced[]): readonly [string, ...string[]] {
  const named = misplaced.map(({ ref, from, full, to }) => {
    const place = full.namespace === ref.namespace ? "" : `${formatReference(full)} in `;
    return `${formatReference(ref)} is in ${from.name}, not ${place}${to.name}`;
  });
  return ["the routes do not match where resources are stored", ...shortened(named)];
}

function shortened(items: readonly string[]): readonly string[] {
  const more = items.length > maxListed ? [`and ${items.length - maxListed} more`] : [];
  return [...items.slice(0, maxListed), ...more];
}
