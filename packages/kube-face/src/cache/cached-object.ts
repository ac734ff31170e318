/** An object in the cache, and a change to one. */

import type { ResourceRef, Revision } from "@engenho/sdk";
import type { JsonObject } from "../values/json.ts";
import type { KeyRange, SortedMap } from "./sorted-map.ts";

/** What the backend's system manages: whole objects, only their status, or (undefined) nothing. */
export type Management = "objects" | "status" | undefined;

/** Identifies an object within its kind. */
export interface ObjectKey {
  /**
   * `default` if a namespaced resource is stored without one; undefined for a cluster-scoped kind.
   */
  readonly namespace: string | undefined;
  readonly name: string;
}

export interface CachedObject extends ObjectKey {
  /** The object's reference in the store. */
  readonly ref: ResourceRef;
  readonly revision: Revision;
  /** The stored manifest. */
  readonly stored: JsonObject;
  /** Undefined for an object that has not been written, as in a dry run. */
  readonly resourceVersion: bigint | undefined;
  /**
   * The resourceVersion at which the manifest last changed. A new live view changes only
   * `resourceVersion`.
   */
  readonly manifestVersion?: bigint | undefined;
  readonly management?: Management;
  /** The system's own view of a managed object, once it has been read. */
  readonly live?: JsonObject | undefined;
}

/** The revision of an object that is not in the store. */
export const notStored = "" as Revision;

export interface Change {
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  readonly object: CachedObject;
  /** The object before the change. */
  readonly before: CachedObject | undefined;
  /** Orders the changes of a kind. It is never lower than the object's resourceVersion. */
  readonly position: bigint;
  /** The size of the manifest. */
  readonly bytes: number;
}

/** Lists are sorted by this key. */
export function cacheKey({ namespace, name }: ObjectKey): string {
  return `${namespace ?? ""}/${name}`;
}

/** The objects of a kind at one resourceVersion, by {@link cacheKey}. */
export type ListedState = SortedMap<CachedObject>;

/** The keys in a namespace, or all keys if it is undefined. */
export function rangeOfNamespace(namespace: string | undefined): KeyRange {
  // "0" is the character after "/".
  return namespace === undefined
    ? { from: "", to: undefined }
    : { from: `${namespace}/`, to: `${namespace}0` };
}

export function rangeOfObject(object: ObjectKey): KeyRange {
  const key = cacheKey(object);
  return { from: key, to: keyAfter(key) };
}

/** The lowest key that sorts after this one. */
export function keyAfter(key: string): string {
  return `${key}\0`;
}
