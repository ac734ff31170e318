/** The units that a resource is rendered into, and the interface of a renderer. */

import type { LiveState, ResourceRef, StoredEntry } from "@engenho/sdk";

/** One unit file. */
export interface Unit {
  /** The unit's name in systemd: `shop:web.service`. */
  readonly name: string;
  readonly text: string;
  /** The links that enable it: `multi-user.target.wants/web.service`. An apply starts a unit only if it has links. */
  readonly links: readonly string[];
}

/** What systemd runs for one resource. */
export interface Rendered {
  /** The first is the main unit, which starts and stops the others. Empty if the resource runs nothing. */
  readonly units: readonly Unit[];
  /** The files that its programs read, by path relative to `dataDirectory/MAIN-UNIT`. */
  readonly data?: ReadonlyMap<string, Uint8Array>;
  /** Describes a missing resource that must be stored before this one can run. */
  readonly waitsFor?: string | undefined;
}

/** Turns resources into units. */
export interface Renderer {
  /** @throws BackendError `invalid_manifest` or `invalid_reference` if the entry cannot be run. */
  render(entry: StoredEntry): Rendered;
  /** The name of a resource's main unit. Resources without units have such a name too. */
  nameOf(ref: ResourceRef): string;
  /** The name of the main unit that this unit belongs to. */
  mainOf(unit: string): string;
  /** The start order: 0 for resources that others depend on, and 1 for those others. */
  orderOf(ref: ResourceRef): number;
  /** The resource's live state in systemd. */
  inspect(ref: ResourceRef): Promise<Omit<LiveState, "ref">>;
  /** Called for each resource that is stored or removed. Returns the other resources that must be rendered again. */
  onChange?(ref: ResourceRef, entry: StoredEntry | undefined): readonly StoredEntry[];
}
