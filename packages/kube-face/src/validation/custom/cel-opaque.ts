/**
 * The types that Kubernetes adds to CEL, such as quantities. The library has no custom types, so
 * such a value is a map with one entry, which is equal for equal values.
 */

import {
  type CelFunc,
  celFunc,
  type CelInput,
  type CelMap,
  celMap,
  type CelMapType,
  celMethod,
  CelScalar,
  type CelType,
  celType,
  type CelValue,
  isCelMap,
  mapType,
  objectType,
} from "@bufbuild/cel";

const { BOOL, DYN, INT, TYPE } = CelScalar;

/** How a function declares an argument of an opaque type. */
export const OPAQUE: CelMapType = mapType(DYN, DYN);

interface Behavior<Content> {
  /** Gives equal results for equal values. */
  readonly identify: (content: Content) => CelInput;
  /** Negative if the first is the smaller one. Only ordered types have it. */
  readonly compare?: (left: Content, right: Content) => number;
}

interface Instance {
  readonly type: CelType;
  readonly compareTo: (other: CelValue) => number;
}

const instances = new WeakMap<CelMap, Instance>();

export class OpaqueType<Content> {
  readonly type: CelType;
  /** The key of the one entry. No field has such a name. */
  readonly key: string;
  readonly #behavior: Behavior<Content>;
  readonly #contents = new WeakMap<CelMap, Content>();

  constructor(name: string, behavior: Behavior<Content>) {
    this.type = objectType(name);
    this.key = `\0${name}`;
    this.#behavior = behavior;
  }

  wrap(content: Content): CelMap {
    const { identify, compare } = this.#behavior;
    const value = celMap(new Map([[this.key, identify(content)]]));
    this.#contents.set(value, content);
    instances.set(value, {
      type: this.type,
      compareTo: (other) => compare?.(content, this.unwrap(other)) ?? noSuchOverload(),
    });
    return value;
  }

  is(value: CelValue): boolean {
    return isCelMap(value) && this.#contents.has(value);
  }

  /** @throws Error If the value has another type. */
  unwrap(value: CelValue): Content {
    return (isCelMap(value) ? this.#contents.get(value) : undefined) ?? noSuchOverload();
  }

  /** Declares methods without arguments. */
  getters(getters: Readonly<Record<string, (content: Content) => CelInput>>): readonly CelFunc[] {
    const unwrap = (value: CelValue): Content => this.unwrap(value);
    return Object.entries(getters).map(([name, get]) =>
      celMethod(name, OPAQUE, [], DYN, function () {
        return get(unwrap(this));
      }),
    );
  }
}

export function noSuchOverload(): never {
  throw new Error("no such overload");
}

function order(left: CelMap, right: CelMap): number {
  return Math.sign(instances.get(left)?.compareTo(right) ?? noSuchOverload());
}

function typeOf(value: CelValue): CelType {
  return (isCelMap(value) ? instances.get(value)?.type : undefined) ?? celType(value);
}

/** The functions that several opaque types share. */
export const opaqueFunctions: readonly CelFunc[] = [
  celFunc("type", [DYN], TYPE, typeOf),
  celMethod("compareTo", OPAQUE, [OPAQUE], INT, function (other) {
    return BigInt(order(this, other));
  }),
  celMethod("isGreaterThan", OPAQUE, [OPAQUE], BOOL, function (other) {
    return order(this, other) > 0;
  }),
  celMethod("isLessThan", OPAQUE, [OPAQUE], BOOL, function (other) {
    return order(this, other) < 0;
  }),
];
