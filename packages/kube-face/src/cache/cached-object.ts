/** An object as a cache has it. */

import type { ResourceRef, Revision } from "@engenho/sdk";
import type { JsonObject } from "../values/json.ts";

export interface CachedObject {
  /** The store's address of it. */
  readonly ref: ResourceRef;
  readonly revision: Revision;
  /** The manifest as it is stored. */
  readonly stored: JsonObject;
  /** As the API has it: `default` where a namespaced resource names none. */
  readonly namespace: string | undefined;
  readonly name: string;
  /** Undefined for one that is not written, as in a dry run. */
  readonly resourceVersion: bigint | undefined;
}

export interface Change {
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  readonly object: CachedObject;
  /** What was there before. */
  readonly before: CachedObject | undefined;
  /** Where it stands among the changes of its kind; not below the object's resourceVersion. */
  readonly position: bigint;
  /** The size of the manifest. */
  readonly bytes: number;
}

/** The key of an object in its kind, in the order in which lists have them. */
export function cacheKey(namespace: string | undefined, name: string): string {
  return `${namespace ?? ""}/${name}`;
}
