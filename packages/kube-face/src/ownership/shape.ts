/** How server-side apply divides a value into fields that can have different owners. */

import type { Kind } from "../kinds/kind.ts";
import { schemaOf } from "../schema/custom-schema.ts";
import { type Field, isAtomicType, jsonFieldsOf, typeName } from "../schema/schema.ts";
import { canonicalJson, isList, isObject, type Json, plainText } from "../values/json.ts";
import { at, listAt, objectAt, textAt } from "../values/read.ts";

/**
 * The merge rules for one position in an object. They come from a built-in type or from a CRD's
 * schema.
 */
export interface Shape {
  /** Whether an object at this position has a single owner and is replaced as a whole. */
  readonly isAtomic?: boolean;
  /** Returns the shape of a declared field, or undefined for a key of a map. */
  readonly field?: (name: string) => Shape | undefined;
  /** The shape of a map's values, or of a list's items. */
  readonly element?: () => Shape;
  /** Returns the path step that identifies an item. Lists without it are atomic. */
  readonly itemStep?: (item: Json) => string;
  /** What Go serializes for this field when it is not set. */
  readonly zero?: Json;
  /**
   * The steps to a struct's timestamps. Go serializes them as null when they are not set, so an
   * update owns them.
   */
  readonly timestamps?: readonly string[];
}

/** Without a schema, objects merge by key and lists are atomic. */
const untyped: Shape = {};

/** One field or list item of a value. */
export interface Part {
  readonly value: Json;
  readonly shape: Shape;
  /** Whether several items of the list have this key. The value is then the list of those. */
  readonly isRepeated?: boolean;
}

export function shapeOf(kind: Kind): Shape {
  const type = typeName(kind);
  if (jsonFieldsOf(type) !== undefined) return typeShape(type);
  const root = schemaShape(schemaOf(kind));
  const metadata = { ...typeShape("meta.ObjectMeta"), zero: {} };
  return { field: (name) => (name === "metadata" ? metadata : root.field?.(name)) };
}

/** The shape of the child that a path step leads to. */
export function childShape(shape: Shape, step: string): Shape {
  const declared = step.startsWith("f:") ? shape.field?.(step.slice(2)) : undefined;
  return declared ?? shape.element?.() ?? untyped;
}

export function isDeclared(shape: Shape, step: string): boolean {
  return step.startsWith("f:") && shape.field?.(step.slice(2)) !== undefined;
}

/**
 * Splits a value into its children by path step, or returns undefined if it is owned as a whole.
 * List items that share a key become one atomic part, whose value is the list of those items.
 */
export function partsOf(value: Json | undefined, shape: Shape): Map<string, Part> | undefined {
  const parts = new Map<string, Part>();
  if (isObject(value) && shape.isAtomic !== true) {
    for (const [name, child] of Object.entries(value)) {
      const step = `f:${name}`;
      if (child !== undefined) parts.set(step, { value: child, shape: childShape(shape, step) });
    }
    return parts;
  }
  if (!isList(value) || shape.itemStep === undefined) return undefined;
  const itemShape = shape.element?.() ?? untyped;
  for (const [step, items] of Map.groupBy(value, shape.itemStep)) {
    const isUnique = items.length === 1;
    parts.set(
      step,
      isUnique
        ? { value: items[0] ?? null, shape: itemShape }
        : { value: items, shape: untyped, isRepeated: true },
    );
  }
  return parts;
}

function setStep(item: Json): string {
  return `v:${canonicalJson(item)}`;
}

function keyedStep(
  keys: readonly string[],
  valueOf: (item: Json, key: string) => Json | undefined,
): (item: Json) => string {
  return (item) => {
    const values = keys.map((key) => [key, valueOf(item, key)]);
    return `k:${canonicalJson(Object.fromEntries(values))}`;
  };
}

const typeShapes = new Map<string, Shape>();

function typeShape(type: string): Shape {
  const fields = jsonFieldsOf(type);
  if (fields === undefined) return { isAtomic: true };
  return typeShapes.getOrInsertComputed(type, () => {
    const shapes = new Map([...fields].map(([name, field]) => [name, fieldShape(field)]));
    const timestamps = [...fields.values()].filter(isPlainTimestamp).map(({ name }) => `f:${name}`);
    return { isAtomic: isAtomicType(type), field: (name) => shapes.get(name), timestamps };
  });
}

function isPlainTimestamp({ name, type, isPointer }: Field): boolean {
  return type === "time" && !isPointer && name !== "creationTimestamp";
}

const scalarZeros = new Map<string, Json>([
  ["string", ""],
  ["int32", 0],
  ["int64", 0],
  ["bool", false],
]);

function fieldShape(field: Field): Shape {
  if (isPlainTimestamp(field)) return { isAtomic: true, zero: null };
  const { type, holds, ownedBy, isPointer, isOptional } = field;
  const element = (): Shape => typeShape(type);
  const isAtomic = ownedBy === "atomic";
  if (holds === "map") return { isAtomic, element };
  if (holds === "one") {
    const zero = isPointer || isOptional ? undefined : scalarZeros.get(type);
    if (zero !== undefined) return { isAtomic: true, zero };
    if (jsonFieldsOf(type) === undefined) return { isAtomic: true };
    const struct: Shape = { isAtomic, field: (name) => typeShape(type).field?.(name) };
    return isPointer ? struct : { ...struct, zero: {} };
  }
  const list: Shape = isOptional ? { element } : { element, zero: null };
  if (ownedBy === undefined || ownedBy === "atomic") return list;
  if (ownedBy === "set") return { ...list, itemStep: setStep };
  return { ...list, itemStep: keyedStep(ownedBy, (item, key) => keyValueOf(item, key, type)) };
}

function keyValueOf(item: Json, key: string, type: string): Json | undefined {
  // `protocol` is the only list key of a built-in type that has a default.
  if (key === "protocol") return textAt(item, key) ?? "TCP";
  const value = at(item, key) ?? undefined;
  // A read shows a missing key as its zero value, and the item must still be the same.
  return value === typeShape(type).field?.(key)?.zero ? undefined : value;
}

const schemaShapes = new WeakMap<object, Shape>();

function schemaShape(schema: Json | undefined): Shape {
  if (!isObject(schema)) return untyped;
  return schemaShapes.getOrInsertComputed(schema, () =>
    schema["type"] === "array" ? listShape(schema) : objectShape(schema),
  );
}

function objectShape(schema: Json): Shape {
  const properties = objectAt(schema, "properties");
  return {
    isAtomic: at(schema, "x-kubernetes-map-type") === "atomic",
    field: (name) => (Object.hasOwn(properties, name) ? schemaShape(properties[name]) : undefined),
    element: () => schemaShape(at(schema, "additionalProperties")),
  };
}

function listShape(schema: Json): Shape {
  const listType = at(schema, "x-kubernetes-list-type");
  if (listType === "set") return { element: () => ({ isAtomic: true }), itemStep: setStep };
  if (listType !== "map") return untyped;
  const keys = listAt(schema, "x-kubernetes-list-map-keys").map(plainText);
  return {
    element: () => schemaShape(at(schema, "items")),
    itemStep: keyedStep(
      keys,
      (item, key) => at(item, key) ?? at(schema, "items", "properties", key, "default"),
    ),
  };
}

/**
 * Returns the function that identifies the items of a CRD's set or map list; undefined for an
 * atomic list.
 */
export function listIdentityOf(schema: Json): Shape["itemStep"] {
  return schemaShape(schema).itemStep;
}
