/** CEL's optional values. `cel-syntax.ts` has their syntax, and `cel-macros.ts` their macros. */

import {
  type CelFunc,
  celFunc,
  type CelInput,
  type CelList,
  celList,
  type CelMap,
  celMethod,
  CelScalar,
  type CelType,
  type CelUint,
  type CelValue,
  isCelList,
  isCelMap,
  isCelUint,
  listType,
  mapType,
} from "@bufbuild/cel";
import { OpaqueType } from "./cel-opaque.ts";
import { optionalMark } from "./cel-syntax.ts";
import { isZeroTime } from "./cel-time.ts";

const { DYN } = CelScalar;
const LIST = listType(DYN);

type Key = bigint | boolean | number | string | CelUint;

/** The content is a list of the value, or an empty one. */
const optionals = new OpaqueType<CelList>("optional_type", { identify: (content) => content });

export const optionalType: CelType = optionals.type;

/** @param input Undefined gives `optional.none()`. */
export function optionalOf(input: CelInput | undefined): CelMap {
  const content = celList(input === undefined ? [] : [input]);
  const value = content.get(0);
  // Whatever is selected from an optional value is optional too, as the `c` of `a.?b.c` is.
  return Object.assign(optionals.wrap(content), {
    get: (key: Key) => (key === optionals.key ? content : optionalOf(partOf(value, key))),
    has: (key: Key) => partOf(value, key) !== undefined,
  });
}

function partOf(value: CelValue | undefined, key: Key): CelValue | undefined {
  if (isCelMap(value)) return value.get(key);
  return isCelList(value) ? value.get(Number(isCelUint(key) ? key.value : key)) : undefined;
}

function valueOf(content: CelList): CelValue {
  const value = content.get(0);
  if (value === undefined) throw new Error("optional.none() dereference");
  return value;
}

const objectParts = new WeakSet<CelList | CelMap>();

/** Marks a list or map of the validated object. Kubernetes never takes such a one for zero. */
export function asObjectPart(value: CelList | CelMap): CelList | CelMap {
  objectParts.add(value);
  return value;
}

function isZero(value: CelValue): boolean {
  if (isCelList(value) || isCelMap(value)) return value.size === 0 && !objectParts.has(value);
  if (isCelUint(value)) return value.value === 0n;
  if (value instanceof Uint8Array) return value.length === 0;
  return typeof value === "object" && value !== null ? isZeroTime(value) : !value;
}

function presentItems(list: CelList): readonly CelValue[] {
  return [...list].flatMap((item) => [...optionals.unwrap(item)]);
}

function presentEntries(map: CelMap): CelInput {
  const present = [...map].filter(([, value]) => optionals.unwrap(value).size > 0);
  return new Map(present.map(([key, value]) => [key, valueOf(optionals.unwrap(value))]));
}

export const optionalFunctions: readonly CelFunc[] = [
  celFunc("optional.none", [], DYN, () => optionalOf(undefined)),
  celFunc("optional.of", [DYN], DYN, optionalOf),
  celFunc("optional.ofNonZeroValue", [DYN], DYN, (value) =>
    optionalOf(isZero(value) ? undefined : value),
  ),
  celFunc("optional.unwrap", [LIST], DYN, presentItems),
  celFunc("__unwrapValues", [mapType(DYN, DYN)], DYN, presentEntries),
  celMethod(optionalMark, DYN, [], DYN, function () {
    return optionals.is(this) ? this : optionalOf(this);
  }),
  celMethod("unwrapOpt", LIST, [], DYN, function () {
    return presentItems(this);
  }),
  celMethod("first", LIST, [], DYN, function () {
    return optionalOf(this.get(0));
  }),
  celMethod("last", LIST, [], DYN, function () {
    return optionalOf(this.get(this.size - 1));
  }),
  ...optionals.getters({ hasValue: (content) => content.size > 0, value: valueOf }),
];
