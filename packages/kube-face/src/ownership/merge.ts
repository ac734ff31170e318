/**
 * Merges an applied configuration into an object, and removes what its manager no longer applies.
 */

import { isList, isObject, type Json, type JsonObject, mapValues } from "../values/json.ts";
import { at } from "../values/read.ts";
import { fieldsIn, withDeclaredParents } from "./compare.ts";
import { childOf, difference, type FieldSet, intersection, union } from "./field-set.ts";
import { childShape, type Shape } from "./shape.ts";

export function merge(live: Json | undefined, applied: Json, shape: Shape): Json {
  if (isList(applied) && isList(live) && shape.itemStep !== undefined) {
    return mergeLists(live, applied, shape.itemStep, childShape(shape, ""));
  }
  if (!isObject(applied) || !isObject(live) || shape.isAtomic === true) return applied;
  const fields = mapValues(applied, (value, name) =>
    merge(at(live, name), value, childShape(shape, `f:${name}`)),
  );
  return { ...live, ...fields };
}

/**
 * Applied items keep their applied order, and the other items keep their place relative to them. If
 * either list repeats a key, the applied items with that key replace the live ones.
 */
function mergeLists(
  live: readonly Json[],
  applied: readonly Json[],
  stepOf: (item: Json) => string,
  itemShape: Shape,
): readonly Json[] {
  const liveSteps = live.map(stepOf);
  const liveItems = Map.groupBy(live, (_, index) => liveSteps[index]);
  const appliedItems = Map.groupBy(applied, stepOf);
  const shared = [...appliedItems.keys()].filter((step) => liveItems.has(step));
  const emitted = new Set<string>();
  const result: Json[] = [];
  let nextLive = 0;
  let nextShared = 0;

  /** Copies other managers' items, up to the live item that matches the next shared one. */
  const copyLiveItems = (): void => {
    for (; nextLive < live.length; nextLive++) {
      const step = liveSteps[nextLive] ?? "";
      if (step === shared[nextShared]) return;
      if (!appliedItems.has(step)) result.push(live[nextLive] ?? null);
      else if (nextShared === shared.length && !emitted.has(step)) return;
    }
  };

  for (const item of applied) {
    const step = stepOf(item);
    const isFirst = !emitted.has(step);
    if (isFirst) copyLiveItems();
    const matches = liveItems.get(step) ?? [];
    const isUnique = matches.length === 1 && appliedItems.get(step)?.length === 1;
    result.push(isUnique ? merge(matches[0], item, itemShape) : item);
    emitted.add(step);
    if (step === shared[nextShared]) nextShared++;
  }
  copyLiveItems();
  return result;
}

/**
 * Removes the fields that a manager applied last time, unless some manager still owns them.
 *
 * @param previous What the manager owned before this apply.
 * @param owned What all managers own now, including this one.
 */
export function prune(
  merged: JsonObject,
  previous: FieldSet,
  owned: FieldSet,
  shape: Shape,
): JsonObject {
  const presentIn = (value: Json): FieldSet => withDeclaredParents(fieldsIn(value, shape), shape);
  const present = presentIn(merged);
  const released = withDeclaredParents(previous, shape);
  const untouched = presentIn(remove(merged, released, shape));
  const kept = union([untouched, withDeclaredParents(owned, shape)]);
  const remaining = presentIn(remove(merged, difference(present, kept), shape));
  // A field that the manager never applied stays, unless its parent goes.
  const dropped = intersection(difference(present, remaining), released);
  const pruned = remove(merged, dropped, shape);
  return isObject(pruned) ? pruned : {};
}

/** As in Kubernetes, a container that loses its last child becomes null. */
function remove(value: Json, paths: FieldSet, shape: Shape): Json {
  if (paths.children.size === 0) return value;
  const removeFrom = (child: Json, step: string): Json | undefined => {
    const below = childOf(paths, step);
    return below.isMember ? undefined : remove(child, below, childShape(shape, step));
  };
  if (isObject(value) && shape.isAtomic !== true) {
    const rest = mapValues(value, (child, name) => removeFrom(child, `f:${name}`));
    return Object.keys(rest).length === 0 ? null : rest;
  }
  const { itemStep } = shape;
  if (!isList(value) || itemStep === undefined) return value;
  const rest = value
    .map((item) => removeFrom(item, itemStep(item)))
    .filter((item) => item !== undefined);
  return rest.length === 0 ? null : rest;
}
