/** Reads `managedFields`, in which the server records which client has set each field. */

import { DecimalNumber, type ManifestValue } from "@engenho/sdk";
import type { ManagedFields } from "./kube-object.ts";
import { fieldManager } from "./marks.ts";

/**
 * A `fieldsV1` tree. `f:` names a field, `k:` a list item by its keys, `v:` one by its value, and
 * `.` the parent itself.
 */
export type FieldSet = Readonly<Record<string, unknown>>;

/** The keys of a `k:` entry: `{"name": "web"}`. */
export type ItemKeys = Readonly<Record<string, unknown>>;

/** Whether the entry records the store's own applies. */
export function isStoreEntry({ manager, operation, subresource = "" }: ManagedFields): boolean {
  return manager === fieldManager && operation === "Apply" && subresource === "";
}

/** Whether the set names no children, and so stands for a whole value. */
export function isLeaf(fields: FieldSet): boolean {
  return Object.keys(fields).every((key) => key === ".");
}

/** An item of a list that the server merges by keys or as a set. */
interface OwnedItem {
  readonly name: string;
  readonly fields: FieldSet;
  /** Undefined if the object lacks it. */
  readonly live: unknown;
}

/** The items of an owned list that a manifest's item may stand for. */
export function ownedItems(
  list: FieldSet,
  item: ManifestValue,
  live: readonly unknown[] | undefined,
): OwnedItem[] {
  return Object.entries(list).flatMap(([name, owned]) => {
    if (name === ".") return [];
    const fields = owned as FieldSet;
    const identity = JSON.parse(name.slice(2)) as unknown;
    if (name.startsWith("v:"))
      return isSameScalar(item, identity)
        ? [{ name, fields, live: live?.find((each) => each === identity) }]
        : [];
    const keys = identity as ItemKeys;
    if (!isAppliedItem(item, keys)) return [];
    return [{ name, fields, live: live?.find((each) => isLiveItem(each, keys)) }];
  });
}

export function isLiveItem(item: unknown, keys: ItemKeys): boolean {
  return Object.entries(keys).every(([key, value]) => (item as ItemKeys | null)?.[key] === value);
}

/**
 * A key that the manifest's item leaves out matches, because the server has filled in its default.
 */
export function isAppliedItem(item: ManifestValue, keys: ItemKeys): boolean {
  if (!(item instanceof Map)) return false;
  return Object.entries(keys).every(
    ([key, value]) => !item.has(key) || isSameScalar(item.get(key), value),
  );
}

export function isSameScalar(applied: ManifestValue | undefined, live: unknown): boolean {
  return applied instanceof DecimalNumber ? Number(applied.text) === live : applied === live;
}
