/** What the parts remember about their mix. docs/formats.md describes it. */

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
  /** The `key` of each spelling of its location. The last one belongs to `address`. */
  readonly keys: readonly string[];
  /** Earlier keys that were not examined. Each may be another spelling, or an old copy. */
  readonly earlierKeys: readonly string[];
  /** If false, the part is recognized by its key or address. */
  readonly hasRecord: boolean;
}

/** The whole mix. The parts are written one by one, so their copies can differ after a crash. */
export interface Layout {
  readonly mix: string;
  /** Picks the newest copy. Only `stamp` decides whether two parts belong together. */
  readonly generation: number;
  /** Random, and new with every change. */
  readonly stamp: string;
  /** The stamps that a part may still have. It is empty once every part has `stamp`. */
  readonly replaces: readonly string[];
  readonly parts: readonly RecordedPart[];
  /** The last one stands for `otherwise`. */
  readonly routes: readonly RecordedRoute[];
  /** Identifies the host, cluster file and face that made the change. */
  readonly writer: string;
  /** Whether the parts had resources before they had records. */
  readonly isAdopted: boolean;
  /** Routes of version 1, whose files have left no notes. */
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
  readonly part: string;
  /** Null until every new part has its id. */
  readonly layout: Layout | null;
  /** A random mark while a copy is about to take this store's place. Any writer clears it. */
  readonly leaving?: string;
}

/** In `earlierRoutes`, the id of a part that the mix no longer has. */
export const unknownPart = "unknown";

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
