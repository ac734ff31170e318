/**
 * Kubernetes' strategic merge patch: a merge patch that merges lists by a key which the type
 * declares.
 */

import { ApiError, badRequest, tooLarge } from "../http/api-error.ts";
import { type Field, jsonFieldsOf } from "../schema/schema.ts";
import {
  canonicalJson,
  isList,
  isObject,
  type Json,
  type JsonObject,
  mapValues,
} from "../values/json.ts";
import { checkValue, maxRequestBytes } from "../values/limits.ts";
import { at, listAt } from "../values/read.ts";
import { firstIndexes, followsOrder, identify, reorder } from "./list-order.ts";

const orderPrefix = "$setElementOrder/";
const deletePrefix = "$deleteFromPrimitiveList/";

/**
 * Returns the patched object. The input is not modified.
 *
 * @throws ApiError If the patch is malformed, or exceeds a limit.
 */
export function strategicMergePatch(object: JsonObject, patch: Json, type: string): JsonObject {
  if (!isObject(patch)) throw badRequest("a strategic merge patch must be an object");
  return new Merger().mergeObject(object, patch, type);
}

/** kube-apiserver reports most mistakes in a patch as internal errors. */
function malformed(message: string): ApiError {
  return new ApiError(500, "", message);
}

function unknownDirective(): ApiError {
  return malformed('unknown patch type: $patch must be "replace" or "delete"');
}

class Merger {
  #remergedBytes = 0;

  mergeObject(object: JsonObject, patch: JsonObject, type: string): JsonObject {
    const directive = patch["$patch"];
    if (directive === "replace") return literalObject(patch);
    if (directive === "delete") return {};
    if (directive !== undefined) throw unknownDirective();

    const fields = jsonFieldsOf(type);
    const merged = retainedFields(object, patch);
    for (const [name, change] of Object.entries(patch)) {
      if (change === undefined || isDirective(name)) continue;
      const isOrdered = patch[orderPrefix + name] !== undefined;
      if (isOrdered) continue;
      const next = isReplacedWhole(type, name)
        ? newValue(change)
        : this.#mergeField(at(merged, name), change, fields?.get(name));
      if (next === undefined) delete merged[name];
      else merged[name] = next;
    }
    for (const [name, order] of directivesIn(patch, orderPrefix)) {
      const list = this.#mergeInOrder(at(merged, name), at(patch, name), order, fields?.get(name));
      if (list !== undefined) merged[name] = list;
    }
    for (const [name, deleted] of directivesIn(patch, deletePrefix)) {
      if (!isList(deleted) || !isList(at(merged, name))) continue;
      const ids = new Set(deleted.map(canonicalJson));
      merged[name] = listAt(merged, name).filter((item) => !ids.has(canonicalJson(item)));
    }
    return merged;
  }

  #mergeField(value: Json | undefined, change: Json, field: Field | undefined): Json | undefined {
    // Go serializes a struct that is not a pointer even if it is empty.
    const current = value ?? (field?.holds === "one" && !field.isPointer ? {} : undefined);
    if (isObject(current) && isObject(change)) {
      return this.mergeObject(current, change, field?.holds === "one" ? field.type : "");
    }
    if (!isList(current) || !isList(change)) return newValue(change);
    return this.#mergeList(current, change, field).sorted;
  }

  /** Merges a list that has a `$setElementOrder` directive. */
  #mergeInOrder(
    value: Json | undefined,
    change: Json | undefined,
    order: Json,
    field: Field | undefined,
  ): readonly Json[] | undefined {
    if (!isList(order) || (change !== undefined && !isList(change))) {
      throw malformed(`a list and its ${orderPrefix} directive must both be lists`);
    }
    const key = field?.mergeKey === "set" ? undefined : field?.mergeKey;
    if (order.length > 0 && !followsOrder(plainItems(change ?? []), order, key)) {
      throw malformed(`the order in the patch list does not match its ${orderPrefix} directive`);
    }
    if (!isList(value)) return change && reorder(newItems(change), order, key, []);
    if (change === undefined) return reorder(value, order, key, value);
    const { sorted, unsorted } = this.#mergeList(value, change, field);
    // kube-apiserver merges in place, so a new item that fills the slot of a deleted one counts as
    // an original item.
    const isInPlace = key !== undefined && !isReplacement(change);
    return reorder(sorted, order, key, isInPlace ? unsorted.slice(0, value.length) : value);
  }

  #mergeList(
    items: readonly Json[],
    changes: readonly Json[],
    field: Field | undefined,
  ): { readonly sorted: readonly Json[]; readonly unsorted: readonly Json[] } {
    const key = field?.mergeKey;
    if (field === undefined || key === undefined) {
      const replaced = changes.map(literal);
      return { sorted: replaced, unsorted: replaced };
    }
    if (key === "set") {
      const distinct = new Map([...items, ...changes].map((item) => [canonicalJson(item), item]));
      const unsorted = [...distinct.values()];
      return { sorted: reorder(unsorted, changes, undefined, items), unsorted };
    }
    checkItems(changes, key);
    const updates = plainItems(changes).filter(isObject);
    if (isReplacement(changes)) {
      const unsorted = updates.map(literal);
      return { sorted: reorder(unsorted, [], key, unsorted), unsorted };
    }
    const deletions = changes.filter((change) => at(change, "$patch") === "delete");
    const deleted = firstIndexes(deletions, key);
    const remaining = items.filter((item) => !deleted.has(identify(item, key)));
    const unsorted = this.#mergeItems(remaining, updates, key, field.type);
    return { sorted: reorder(unsorted, updates, key, remaining), unsorted };
  }

  /** Each update goes to the first item with its key, even if an earlier update added that item. */
  #mergeItems(
    items: readonly Json[],
    updates: readonly JsonObject[],
    key: string,
    type: string,
  ): readonly Json[] {
    const merged = [...items];
    const indexes = firstIndexes(items, key);
    const updated = new Set<string>();
    for (const update of updates) {
      const id = identify(update, key);
      const index = indexes.get(id) ?? merged.length;
      const item = merged[index];
      if (updated.has(id)) this.#countRemerge(item);
      merged[index] = isObject(item) ? this.mergeObject(item, update, type) : literal(update);
      indexes.set(id, index);
      updated.add(id);
    }
    return merged;
  }

  /**
   * Merging copies the item, so a patch that names one item many times would take quadratic time.
   */
  #countRemerge(item: Json | undefined): void {
    this.#remergedBytes += checkValue(item);
    if (this.#remergedBytes > maxRequestBytes) {
      throw tooLarge("the patch repeats a merge key too often; name each list item once");
    }
  }
}

function isDirective(name: string): boolean {
  return (
    name === "$patch" ||
    name === "$retainKeys" ||
    name.startsWith(orderPrefix) ||
    name.startsWith(deletePrefix)
  );
}

/** The directives with this prefix, by the name of the field that each refers to. */
function directivesIn(patch: JsonObject, prefix: string): readonly (readonly [string, Json])[] {
  return Object.keys(patch)
    .filter((name) => name.startsWith(prefix))
    .map((name) => [name.slice(prefix.length), patch[name] ?? null]);
}

/** The only struct that Kubernetes declares with `patchStrategy:"replace"`. */
function isReplacedWhole(type: string, name: string): boolean {
  return type === "policy.v1.PodDisruptionBudgetSpec" && name === "selector";
}

/** Returns a copy of the object with the fields that `$retainKeys` names, or with all of them. */
function retainedFields(object: JsonObject, patch: JsonObject): JsonObject {
  const names = patch["$retainKeys"];
  if (names === undefined) return { ...object };
  const retained = new Set(isList(names) ? names : []);
  const setsOthers = Object.keys(patch).some(
    (name) => patch[name] !== null && !isDirective(name) && !retained.has(name),
  );
  if (!isList(names) || setsOthers) {
    throw badRequest("invalid patch format of retainKeys: list every field that the patch sets");
  }
  return mapValues(object, (value, name) => (retained.has(name) ? value : undefined));
}

function checkItems(changes: readonly Json[], key: string): void {
  for (const change of changes) {
    const directive = at(change, "$patch");
    if (directive === "replace") continue;
    if (directive !== undefined && directive !== "delete") throw unknownDirective();
    if (at(change, key) === undefined) {
      throw malformed(`a list item of the patch does not contain declared merge key: ${key}`);
    }
  }
}

function isReplacement(changes: readonly Json[]): boolean {
  return changes.some((change) => at(change, "$patch") === "replace");
}

function plainItems(changes: readonly Json[]): readonly Json[] {
  return changes.filter((change) => at(change, "$patch") === undefined);
}

/**
 * A part of the patch that has nothing to merge with. As in Kubernetes, an object with `$patch` is
 * dropped from it.
 */
function newValue(change: Json): Json | undefined {
  if (change === null || at(change, "$patch") !== undefined) return undefined;
  if (isList(change)) return newItems(change);
  if (!isObject(change)) return change;
  return mapValues(change, (child, name) => (isDirective(name) ? undefined : newValue(child)));
}

function newItems(changes: readonly Json[]): readonly Json[] {
  return plainItems(changes).map((item) => newValue(item) ?? null);
}

/** A part of the patch that is taken as written. Its directives have no effect. */
function literal(change: Json): Json {
  if (isList(change)) return change.map(literal);
  return isObject(change) ? literalObject(change) : change;
}

function literalObject(change: JsonObject): JsonObject {
  return mapValues(change, (child, name) => (isDirective(name) ? undefined : literal(child)));
}
