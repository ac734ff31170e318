/** The CEL functions that order, total, cut and compare lists, and those that macros need. */

import {
  celEnv,
  type CelFunc,
  celFunc,
  type CelInput,
  type CelList,
  celMethod,
  CelScalar,
  type CelType,
  type CelUint,
  type CelValue,
  isCelError,
  isCelList,
  isCelMap,
  listType,
  mapType,
} from "@bufbuild/cel";
import { charge } from "./cel-cost.ts";
import { equals } from "./cel-lists.ts";
import { noSuchOverload } from "./cel-opaque.ts";
import { DURATION } from "./cel-time.ts";

const { BOOL, DOUBLE, DYN, INT, UINT } = CelScalar;
const LIST = listType(DYN);

const standard = celEnv().funcs;

/** Applies one of the library's operators. */
function operate(operator: string, left: CelValue, right: CelValue): CelValue {
  const result = standard.find(operator)?.call(0, undefined, [left, right]);
  if (isCelError(result)) throw new Error(result.message);
  return result ?? noSuchOverload();
}

function compare(left: CelValue, right: CelValue): number {
  if (operate("_<_", left, right) === true) return -1;
  return operate("_>_", left, right) === true ? 1 : 0;
}

function isSorted(list: CelList): boolean {
  return [...list].every((item, index, items) => compare(items[index - 1] ?? item, item) <= 0);
}

function extreme(list: CelList, name: "min" | "max"): CelValue {
  if (list.size === 0) throw new Error(`${name} called on empty list`);
  const worse = name === "min" ? 1 : -1;
  return [...list].reduce((best, item) => (compare(best, item) === worse ? item : best));
}

function sum(list: CelList): CelValue {
  return list.size === 0 ? 0n : [...list].reduce((total, item) => operate("_+_", total, item));
}

/**
 * Kubernetes knows the type of an empty list, and so that of its sum. Here the sum is the int 0,
 * which these operators take for the zero of the other operand's type.
 */
function zeroOperators(type: CelType, operators: readonly string[]): readonly CelFunc[] {
  const zeroLike = (other: CelValue, zero: bigint): CelValue =>
    zero === 0n ? operate("_-_", other, other) : noSuchOverload();
  return operators.flatMap((operator) => [
    celFunc(operator, [INT, type], DYN, (zero, other) =>
      operate(operator, zeroLike(other, zero), other),
    ),
    celFunc(operator, [type, INT], DYN, (other, zero) =>
      operate(operator, other, zeroLike(other, zero)),
    ),
  ]);
}

function sortByKeys(list: CelList, keys: CelList): readonly CelValue[] {
  charge(list.size * Math.log2(list.size + 1));
  const pairs = Array.from(list, (item, index) => ({ item, key: keys.get(index) ?? null }));
  return pairs.sort((left, right) => compare(left.key, right.key)).map(({ item }) => item);
}

function slice(list: CelList, start: bigint, end: bigint): readonly CelValue[] {
  const subject = `cannot slice(${start}, ${end})`;
  if (start < 0n || end < 0n) throw new Error(`${subject}, negative indexes not supported`);
  if (start > end) {
    throw new Error(`${subject}, start index must be less than or equal to end index`);
  }
  if (end > list.size) throw new Error(`${subject}, list is length ${list.size}`);
  return [...list].slice(Number(start), Number(end));
}

function flatten(list: CelList, depth: bigint): readonly CelValue[] {
  if (depth < 0n) throw new Error("level must be non-negative");
  charge(list.size);
  return [...list].flatMap((item) =>
    isCelList(item) && depth > 0n ? flatten(item, depth - 1n) : [item],
  );
}

const maxRange = 1_000_000n;

function range(size: bigint): readonly bigint[] {
  if (size < 0n) throw new Error(`lists.range: size must be non-negative, got ${size}`);
  if (size > maxRange) {
    throw new Error(`lists.range: size ${size} exceeds maximum allowed (${maxRange})`);
  }
  charge(Number(size));
  return Array.from({ length: Number(size) }, (_, index) => BigInt(index));
}

function contains(items: Iterable<CelValue>, wanted: CelValue): boolean {
  return Iterator.from(items).some((item) => equals(item, wanted));
}

function distinct(list: CelList): readonly CelValue[] {
  charge(list.size ** 2 / 2);
  const items: CelValue[] = [];
  for (const item of list) if (!contains(items, item)) items.push(item);
  return items;
}

/** How many of the wanted items the list contains. */
function countIn(list: CelList, wanted: CelList): number {
  charge((list.size + 1) * (wanted.size + 1));
  const items = [...list];
  return [...wanted].filter((item) => contains(items, item)).length;
}

function containsAll(list: CelList, wanted: CelList): boolean {
  return countIn(list, wanted) === wanted.size;
}

/** Joins the maps that `transformMap` or `transformMapEntry` has made of each entry. */
function merge(maps: CelList): CelInput {
  const merged = new Map<bigint | boolean | string | CelUint, CelValue>();
  for (const map of maps) {
    if (!isCelMap(map)) return noSuchOverload();
    charge(map.size);
    for (const [key, value] of map) {
      if (merged.has(key)) throw new Error("insert failed: key already exists");
      merged.set(key, value);
    }
  }
  return merged;
}

/** Methods of lists without arguments. */
const methods: Readonly<Record<string, (list: CelList) => CelInput>> = {
  distinct,
  flatten: (list) => flatten(list, 1n),
  isSorted,
  max: (list) => extreme(list, "max"),
  min: (list) => extreme(list, "min"),
  reverse: (list) => [...list].reverse(),
  sort: (list) => sortByKeys(list, list),
  sum,
};

export const collectionFunctions: readonly CelFunc[] = [
  ...Object.entries(methods).map(([name, method]) =>
    celMethod(name, LIST, [], DYN, function () {
      return method(this);
    }),
  ),
  celMethod("flatten", LIST, [INT], DYN, function (depth) {
    return flatten(this, depth);
  }),
  celMethod("includes", DYN, [DYN], BOOL, function (wanted) {
    return contains(isCelList(this) ? this : [this], wanted);
  }),
  celMethod("slice", LIST, [INT, INT], DYN, function (start, end) {
    return slice(this, start, end);
  }),
  celFunc("lists.range", [INT], DYN, range),
  celFunc("sets.contains", [LIST, LIST], BOOL, containsAll),
  celFunc(
    "sets.equivalent",
    [LIST, LIST],
    BOOL,
    (left, right) => containsAll(left, right) && containsAll(right, left),
  ),
  celFunc("sets.intersects", [LIST, LIST], BOOL, (left, right) => countIn(left, right) > 0),
  ...zeroOperators(DOUBLE, ["_+_", "_-_", "_*_", "_/_"]),
  ...zeroOperators(UINT, ["_+_", "_-_", "_*_", "_/_", "_%_"]),
  ...zeroOperators(DURATION, ["_+_", "_-_", "_<_", "_<=_", "_>_", "_>=_"]),
  ...["getHours", "getMinutes", "getSeconds", "getMilliseconds"].map((name) =>
    celMethod(name, INT, [], INT, function () {
      return this === 0n ? 0n : noSuchOverload();
    }),
  ),
  celFunc("__entries", [LIST], DYN, (list) =>
    Array.from(list, (item, index) => [BigInt(index), item]),
  ),
  celFunc("__entries", [mapType(DYN, DYN)], DYN, (map) => [...map]),
  celFunc("__merge", [LIST], DYN, merge),
  celFunc("__sortByKeys", [LIST, LIST], DYN, sortByKeys),
];
