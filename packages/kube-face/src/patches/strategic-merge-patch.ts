/** Kubernetes' strategic merge patch: a merge patch that merges lists by a key which the type declares. */

import { jsonFieldsOf } from "../schema/schema.ts";
import { canonicalJson, isList, isObject, type Json, type JsonObject } from "../values/json.ts";
import { at, listAt } from "../values/read.ts";

const orderPrefix = "$setElementOrder/";
const deletePrefix = "$deleteFromPrimitiveList/";

/** Returns the patched value, or undefined if the patch deletes it. */
export function strategicMergePatch(
  value: Json | undefined,
  patch: Json,
  type: string,
): Json | undefined {
  if (!isObject(patch)) return patch;
  const directive = patch["$patch"];
  if (directive === "delete") return undefined;
  const merged: JsonObject = isObject(value) && directive !== "replace" ? { ...value } : {};
  if (isList(patch["$retainKeys"])) {
    const retained = new Set(patch["$retainKeys"]);
    for (const name of Object.keys(merged)) if (!retained.has(name)) delete merged[name];
  }
  for (const [name, change] of Object.entries(patch)) {
    if (change === undefined) continue;
    if (name.startsWith(deletePrefix) && isList(change)) {
      const field = name.slice(deletePrefix.length);
      if (isList(at(merged, field))) merged[field] = without(listAt(merged, field), change);
    } else if (!name.startsWith("$")) {
      const next = patchField(at(merged, name), change, type, name);
      if (next === undefined) delete merged[name];
      else merged[name] = next;
    }
  }
  for (const [name, order] of Object.entries(patch)) {
    if (!name.startsWith(orderPrefix) || !isList(order)) continue;
    const field = name.slice(orderPrefix.length);
    const list = at(merged, field);
    const key = jsonFieldsOf(type)?.get(field)?.mergeKey;
    if (isList(list)) merged[field] = reorder(list, order, key, listAt(value, field));
  }
  return merged;
}

function patchField(
  value: Json | undefined,
  change: Json,
  type: string,
  name: string,
): Json | undefined {
  if (change === null) return undefined;
  const field = jsonFieldsOf(type)?.get(name);
  if (!isList(change)) return strategicMergePatch(value, change, field?.type ?? "");
  if (field?.mergeKey === undefined) return change;
  const items = isList(value) ? value : [];
  if (field.mergeKey === "set") return [...items, ...without(change, items)];
  return mergeItems(items, change, field.mergeKey, field.type);
}

function mergeItems(
  items: readonly Json[],
  changes: readonly Json[],
  key: string,
  type: string,
): readonly Json[] {
  const patches = changes.filter(isObject);
  const isReplaced = patches.some((patch) => patch["$patch"] === "replace");
  const deleted = new Set(
    patches.filter((patch) => patch["$patch"] === "delete").map((patch) => identify(patch, key)),
  );
  const merged = isReplaced ? [] : items.filter((item) => !deleted.has(identify(item, key)));
  const indexes = firstIndexes(merged, key);
  const updates = patches.filter((patch) => patch["$patch"] === undefined);
  // Merging copies the item. Repeats of a key are combined first, so a large item is copied only once.
  for (const [id, group] of Map.groupBy(updates, (patch) => identify(patch, key))) {
    const index = indexes.get(id) ?? merged.length;
    const combined: JsonObject = {};
    for (const patch of group) Object.assign(combined, patch);
    merged[index] = strategicMergePatch(merged[index], combined, type) ?? null;
  }
  return reorder(merged, patches, key, items);
}

/**
 * Sorts a list as the patch orders it. An item that the patch does not name precedes a named one only if it did so in the
 * original list. New items therefore come first, as they do in Kubernetes.
 */
function reorder(
  list: readonly Json[],
  order: readonly Json[],
  key: string | undefined,
  original: readonly Json[],
): readonly Json[] {
  const ranks = firstIndexes(order, key);
  const originalIndexes = firstIndexes(original, key);
  const entries = list.map((item) => {
    const id = identify(item, key);
    return { item, rank: ranks.get(id) ?? -1, originalIndex: originalIndexes.get(id) ?? -1 };
  });
  const named = entries.filter(({ rank }) => rank >= 0).sort((a, b) => a.rank - b.rank);
  const unnamed = entries.filter(({ rank }) => rank < 0).values();
  const sorted: Json[] = [];
  let waiting = unnamed.next().value;
  for (const { item, originalIndex } of named) {
    while (waiting !== undefined && waiting.originalIndex < originalIndex) {
      sorted.push(waiting.item);
      waiting = unnamed.next().value;
    }
    sorted.push(item);
  }
  if (waiting !== undefined) sorted.push(waiting.item);
  for (const { item } of unnamed) sorted.push(item);
  return sorted;
}

/** An object is identified by its merge key, and any other item by its value. */
function identify(item: Json, key: string | undefined): string {
  return canonicalJson(key !== undefined && isObject(item) ? item[key] : item);
}

function firstIndexes(list: readonly Json[], key: string | undefined): ReadonlyMap<string, number> {
  const indexes = new Map<string, number>();
  for (const [index, item] of list.entries()) {
    const id = identify(item, key);
    if (!indexes.has(id)) indexes.set(id, index);
  }
  return indexes;
}

function without(list: readonly Json[], excluded: readonly Json[]): readonly Json[] {
  const ids = new Set(excluded.map(canonicalJson));
  return list.filter((item) => !ids.has(canonicalJson(item)));
}
