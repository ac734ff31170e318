/**
 * What the parts remember about their mix. These types are a stored format: version 2 of the mix
 * record.
 *
 * The parts cannot be written atomically, so a change takes two rounds of conditional writes, each
 * in the order of `parts`:
 *
 * 1. Each part gets the new `stamp`, with the old one in `replaces`. After a crash in this round,
 *    the parts that still have the old stamp remain valid.
 * 2. Each part gets an empty `replaces`. A store with the old stamp is now an old copy.
 *
 * A move or restore makes one change when it starts, and one when it ends. With a shared part, a
 * move makes a third between copying and deleting, so that a failover can be detected.
 */

import { redactAddress, type ResourceRef } from "@engenho/sdk";

export interface Selector {
  readonly kinds?: readonly string[];
  readonly namespaces?: readonly string[];
}

export interface RecordedRoute extends Selector {
  /** The part's id, or null for an optional store. */
  readonly part: string | null;
}

export interface RecordedPart {
  /** Random, so that a part can be renamed or copied to another server. */
  readonly id: string;
  /** As the cluster file spells it, without secrets. */
  readonly address: string;
  /**
   * The plugin's `key` for each address that is known to reach the store, as when its server has
   * two names. The last one belongs to `address`.
   */
  readonly keys: readonly string[];
  /** Keys of earlier addresses that could not be opened. Each may lead here, or to an old copy. */
  readonly earlierKeys: readonly string[];
  /** If false, the part is recognized by its key or address. */
  readonly hasRecord: boolean;
}

/** The whole mix. The parts are written one by one, so their copies can differ after a crash. */
export interface Layout {
  /** The mix's random id. */
  readonly mix: string;
  /**
   * Rises with each round of writes, and so picks the newest copy. Only `stamp` decides whether two
   * parts belong together.
   */
  readonly generation: number;
  /** Random, and new with every change. */
  readonly stamp: string;
  /** The stamps that a part may still have. It is empty once every part has `stamp`. */
  readonly replaces: readonly string[];
  readonly parts: readonly RecordedPart[];
  /** The last one stands for `otherwise`. */
  readonly routes: readonly RecordedRoute[];
  /** A hash of the host, cluster file and face that made the change. */
  readonly writer: string;
  /** Whether the parts had resources before they had records. */
  readonly isAdopted: boolean;
  /** Routes of version 1, whose files have left no notes. A file with them counts as outdated. */
  readonly earlierRoutes: readonly (readonly RecordedRoute[])[];
  /** The addresses of the stores that have been retired or forgotten. */
  readonly formerAddresses: readonly string[];
  /** This work belongs to the process that made `stamp`. */
  readonly unfinished: "move" | "restore" | null;
}

/**
 * A store's place in one mix. If the layout does not list `part`, the store is optional or retired,
 * and its record only shows the loss of all parts.
 */
export interface Membership {
  /** This store's random id. */
  readonly part: string;
  /** Null until every new part has its id, so that none looks lost after a crash. */
  readonly layout: Layout | null;
  /**
   * A random mark while a copy is about to take this store's place. Any writer to this store clears
   * it, which cancels the replacement.
   */
  readonly leaving?: string;
}

/** In `earlierRoutes`, the id of a part that the mix no longer has. */
export const unknownPart = "unknown";

/** Ends the stamp of an original that a copy has replaced. */
export const replacedMark = "-left";

/** Up to version 0.2.0, every key was masked like an address. The next writer replaces it. */
export function hasKey(recorded: readonly string[], key: string): boolean {
  return recorded.includes(key) || recorded.includes(redactAddress(key));
}

export function lists(layout: Layout | null | undefined, id: string | undefined): boolean {
  return layout?.parts.some((part) => part.id === id) ?? false;
}

export function isOfPart(membership: Membership | undefined): boolean {
  return lists(membership?.layout, membership?.part);
}

/** The empty string stands for a store without a layout. */
export function stampOf(membership: Membership | undefined): string {
  return membership?.layout?.stamp ?? "";
}

export function routeOf<Route extends Selector>(
  routes: readonly Route[],
  { kind, namespace = "" }: ResourceRef,
): Route | undefined {
  return routes.find(
    ({ kinds, namespaces }) =>
      (kinds?.includes(kind) ?? true) && (namespaces?.includes(namespace) ?? true),
  );
}

/** The kinds that Kubernetes makes again, or can do without. */
export const expendableKinds: ReadonlySet<string> = new Set(["Event", "Lease"]);

/** A mix accepts the loss of Events, and of Leases that other servers do not see anyway. */
export function mayBeLost(routes: readonly Selector[], isShared: boolean): boolean {
  return routes.every(({ kinds }) =>
    kinds?.every((kind) => kind === "Event" || (kind === "Lease" && !isShared)),
  );
}
