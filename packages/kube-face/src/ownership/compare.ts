/** Turns values, and the differences between them, into field sets. */

import { isObject, isSame, type Json } from "../values/json.ts";
import { emptySet, type FieldSet, leaf, nodeOf } from "./field-set.ts";
import { childShape, isDeclared, partsOf, type Shape } from "./shape.ts";

/** The fields that a manager owns after it applies this value. */
export function fieldsIn(value: Json, shape: Shape, isMember = false): FieldSet {
  const parts = partsOf(value, shape);
  if (parts === undefined || (parts.size === 0 && isObject(value))) return leaf;
  // Map entries and list items are owned in their own right. A declared field is owned only through
  // its leaves.
  return nodeOf(
    isMember,
    [...parts].map(([step, part]) => [
      step,
      fieldsIn(part.value, part.shape, !isDeclared(shape, step)),
    ]),
  );
}

/** Adds every declared field that has a member below it. */
export function withDeclaredParents(set: FieldSet, shape: Shape, isMember = false): FieldSet {
  if (set.children.size === 0) return set;
  return nodeOf(
    set.isMember || isMember,
    [...set.children].map(([step, child]) => [
      step,
      withDeclaredParents(child, childShape(shape, step), isDeclared(shape, step)),
    ]),
  );
}

/** Makes the owner of a part the owner of the whole, where a schema has made a field atomic. */
export function withAtomicFields(set: FieldSet, shape: Shape): FieldSet {
  const [first] = set.children.keys();
  if (first === undefined) return set;
  const isAtomic = first.startsWith("f:") ? shape.isAtomic === true : shape.itemStep === undefined;
  if (isAtomic) return leaf;
  return nodeOf(
    set.isMember,
    [...set.children].map(([step, child]) => [
      step,
      withAtomicFields(child, childShape(shape, step)),
    ]),
  );
}

export interface Comparison {
  /** Fields that were added or modified. */
  readonly changed: FieldSet;
  readonly removed: FieldSet;
}

const unchanged: Comparison = { changed: emptySet, removed: emptySet };

export function compare(
  before: Json | undefined,
  after: Json | undefined,
  shape: Shape,
): Comparison {
  if (before === after) return unchanged;
  const oldParts = partsOf(before, shape);
  const newParts = partsOf(after, shape);
  const steps = new Set([...(oldParts?.keys() ?? []), ...(newParts?.keys() ?? [])]);
  if (steps.size === 0) {
    if (after === undefined) return { changed: emptySet, removed: leaf };
    return isSame(before, after) ? unchanged : { changed: leaf, removed: emptySet };
  }
  for (const step of shape.timestamps ?? []) steps.add(step);
  const changed: [string, FieldSet][] = [];
  const removed: [string, FieldSet][] = [];
  for (const step of steps) {
    const oldPart = oldParts?.get(step);
    const newPart = newParts?.get(step);
    const partShape = (newPart ?? oldPart)?.shape ?? childShape(shape, step);
    const zeroIn = (parent: Json | undefined) => (isObject(parent) ? partShape.zero : undefined);
    const result = compare(
      oldPart === undefined ? zeroIn(before) : oldPart.value,
      newPart === undefined ? zeroIn(after) : newPart.value,
      partShape,
    );
    changed.push([step, result.changed]);
    removed.push([step, result.removed]);
  }
  const isRetyped = isLeafValue(before, oldParts) || isLeafValue(after, newParts);
  return {
    changed: nodeOf(before === undefined || isRetyped, changed),
    removed: nodeOf(after === undefined, removed),
  };
}

function isLeafValue(value: Json | undefined, parts: unknown): boolean {
  return value !== undefined && value !== null && parts === undefined;
}
