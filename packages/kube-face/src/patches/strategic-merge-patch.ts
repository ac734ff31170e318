/** Kubernetes' own patch, which merges lists by a field of their items: the type says by which. */

import { jsonFieldsOf } from "../schema/schema.ts";
import { isList, isObject, isSame, type Json, type JsonObject } from "../values/json.ts";
import { listAt } from "../values/read.ts";

const order = "$setElementOrder/";
const deletion = "$deleteFromPrimitiveList/";

/** The value with the patch in it; undefined if the patch deletes it. */
export function strategicMergePatch(
  value: Json | undefined,
  patch: Json,
  type: string,
): Json | undefined {
  if (!isObject(patch)) return patch;
  const directive = patch["$patch"];
  if (directive === "delete") return undefined;
  const merged: JsonObject = isObject(value) && directive !== "replace" ? { ...value } : {};
  const retained = patch["$retainKeys"];
  if (isList(retained)) {
    for (const name of Object.keys(merged)) if (!retained.includes(name)) delete merged[name];
  }
  for (const [name, change] of Object.entries(patch)) {
    if (change === undefined || name === "$patch" || name === "$retainKeys") continue;
    if (name.startsWith(deletion) && isList(change)) {
      const field = name.slice(deletion.length);
      merged[field] = listAt(merged, field).filter((item) => !includes(change, item));
    } else if (!name.startsWith("$")) {
      const next = patchField(merged[name], change, type, name);
      if (next === undefined) delete merged[name];
      else merged[name] = next;
    }
  }
  for (const [name, wanted] of Object.entries(patch)) {
    if (!name.startsWith(order) || !isList(wanted)) continue;
    const field = name.slice(order.length);
    const list = merged[field];
    if (isList(list))
      merged[field] = inOrder(list, wanted, mergeKeyOf(type, field), listAt(value, field));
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
  const items = isList(value) ? value : [];
  if (field?.mergeKey === "set") {
    return [...items, ...change.filter((item) => !includes(items, item))];
  }
  return field?.mergeKey === undefined
    ? change
    : mergeItems(items, change, field.mergeKey, field.type);
}

function mergeItems(
  items: readonly Json[],
  changes: readonly Json[],
  key: string,
  type: string,
): readonly Json[] {
  const objects = changes.filter(isObject);
  const merged = objects.some((item) => item["$patch"] === "replace") ? [] : [...items];
  for (const change of objects) {
    if (change["$patch"] === "replace") continue;
    const index = merged.findIndex((item) => isObject(item) && isSame(item[key], change[key]));
    const next = strategicMergePatch(merged[index], change, type);
    if (next === undefined) {
      if (index >= 0) merged.splice(index, 1);
    } else if (index < 0) merged.push(next);
    else merged[index] = next;
  }
  return inOrder(merged, objects, key, items);
}

/**
 * Sorted as the patch wants it. An item that it does not name goes before a named one only if it stood there before, so new
 * items come first: a container that is patched in is the first of its Pod.
 */
function inOrder(
  list: readonly Json[],
  wanted: readonly Json[],
  key: string | undefined,
  before: readonly Json[],
): readonly Json[] {
  const place = (among: readonly Json[], item: Json | undefined): number =>
    among.findIndex((other) =>
      key !== undefined && isObject(item) && isObject(other)
        ? isSame(item[key], other[key])
        : isSame(item, other),
    );
  const others = list.filter((item) => place(wanted, item) < 0);
  const named = list
    .filter((item) => place(wanted, item) >= 0)
    .toSorted((a, b) => place(wanted, a) - place(wanted, b));
  const sorted: Json[] = [];
  for (const item of named) {
    while (others.length > 0 && place(before, others[0]) < place(before, item))
      sorted.push(...others.splice(0, 1));
    sorted.push(item);
  }
  return [...sorted, ...others];
}

function mergeKeyOf(type: string, name: string): string | undefined {
  return jsonFieldsOf(type)?.get(name)?.mergeKey;
}

function includes(list: readonly Json[], item: Json): boolean {
  return list.some((other) => isSame(other, item));
}
