/**
 * Kubernetes' lists in CEL. Lists of type `set` or `map` are equal in any order, and `+` merges
 * them.
 */

import {
  celEnv,
  type CelFunc,
  celFunc,
  type CelInput,
  type CelList,
  celList,
  celListConcat,
  celMethod,
  CelScalar,
  type CelValue,
  isCelList,
  isCelMap,
  isCelUint,
  listType,
} from "@bufbuild/cel";
import { appendFunction } from "./cel-cost.ts";
import { isZeroTime } from "./cel-time.ts";

const { BOOL, DYN, INT } = CelScalar;
const LIST = listType(DYN);

/** The key fields of each map list. A set has none. */
const keysOfLists = new WeakMap<CelList, readonly string[]>();

export function unorderedList(items: readonly CelInput[], keys: readonly string[]): CelList {
  const list = celList(items);
  keysOfLists.set(list, keys);
  return list;
}

/** A string that is the same for items with equal keys, or for equal items of a set. */
function identify(item: CelValue | undefined, keys: readonly string[] = []): string {
  if (isCelList(item)) return `[${Array.from(item, (one) => identify(one)).join()}]`;
  if (isCelMap(item)) {
    const names = keys.length > 0 ? keys : [...item.keys()];
    const fields = names.map((name) => `${identify(name)}:${identify(item.get(name))}`);
    return `{${fields.sort().join()}}`;
  }
  if (isCelUint(item)) return String(item.value);
  if (typeof item === "string") return JSON.stringify(item);
  if (typeof item !== "object" || item === null || item instanceof Uint8Array) return String(item);
  // A type has a name. Any other value is a timestamp or a duration.
  return "message" in item ? Object.values<unknown>(item.message).join() : item.name;
}

function byIdentity(items: Iterable<CelValue>, keys: readonly string[]): Map<string, CelValue> {
  return new Map(Array.from(items, (item) => [identify(item, keys), item]));
}

const standardEquals = celEnv().funcs.find("_==_");

/** As in Kubernetes, the left operand decides whether order matters. */
export function equals(left: CelValue | undefined, right: CelValue | undefined): boolean {
  if (left === undefined || right === undefined) return false;
  if (typeof left === "string") return left === right;
  // The sum of an empty list of durations is the int 0.
  if (left === 0n && typeof right === "object" && right !== null && isZeroTime(right)) return true;
  if (isCelMap(left) && isCelMap(right)) {
    if (left.size !== right.size) return false;
    return [...left].every(([key, value]) => equals(value, right.get(key)));
  }
  if (!isCelList(left) || !isCelList(right)) {
    return standardEquals?.call(0, undefined, [left, right]) === true;
  }
  if (left.size !== right.size) return false;
  const keys = keysOfLists.get(left);
  const rightItems = [...right];
  if (keys === undefined) return [...left].every((item, index) => equals(item, rightItems[index]));
  const leftItems = byIdentity(left, keys);
  return rightItems.every((item) => equals(leftItems.get(identify(item, keys)), item));
}

function add(left: CelList, right: CelList): CelList {
  const keys = keysOfLists.get(left);
  if (keys === undefined) return celListConcat(left, right);
  return unorderedList([...byIdentity([...left, ...right], keys).values()], keys);
}

const itemsOfAccumulators = new WeakMap<CelList, CelValue[]>();

/**
 * Adds to the result of `map` or `filter` in place. The library nests a list for each item, which
 * overflows the stack.
 */
function append(accumulator: CelList, added: CelList): CelList {
  const items = itemsOfAccumulators.get(accumulator) ?? [...accumulator];
  items.push(...added);
  const list = celList(items);
  itemsOfAccumulators.set(list, items);
  return list;
}

/** The operators replace the library's. The methods complete those that it has only for strings. */
export const listFunctions: readonly CelFunc[] = [
  celFunc("_==_", [DYN, DYN], BOOL, equals),
  celFunc("_!=_", [DYN, DYN], BOOL, (left, right) => !equals(left, right)),
  celFunc("_+_", [LIST, LIST], LIST, add),
  celFunc(appendFunction, [LIST, LIST], LIST, append),
  celMethod("indexOf", LIST, [DYN], INT, function (wanted) {
    return BigInt([...this].findIndex((item) => equals(item, wanted)));
  }),
  celMethod("lastIndexOf", LIST, [DYN], INT, function (wanted) {
    return BigInt([...this].findLastIndex((item) => equals(item, wanted)));
  }),
];
