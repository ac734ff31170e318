/** Detects prototype pollution and other changes to global objects. */

const shared: readonly object[] = [
  Object,
  Array,
  Map,
  Set,
  WeakMap,
  String,
  Number,
  Boolean,
  Function,
  Error,
  RegExp,
  Promise,
  Uint8Array,
  ArrayBuffer,
  BigInt,
  Symbol,
  JSON,
  Math,
  Reflect,
  globalThis,
].flatMap((owner) =>
  "prototype" in owner && typeof owner.prototype === "object" && owner.prototype !== null
    ? [owner, owner.prototype]
    : [owner],
);

type Fingerprint = readonly (readonly [PropertyKey, PropertyDescriptor])[];

function fingerprint(owner: object): Fingerprint {
  // Ignore vitest's own globals and Node's lazy globals, which change on their own.
  if (owner === globalThis) return [];
  return Reflect.ownKeys(owner).map((key) => [
    key,
    Object.getOwnPropertyDescriptor(owner, key) as PropertyDescriptor,
  ]);
}

/** A snapshot of the global objects. `changed` compares against it. */
export class PrototypeGuard {
  readonly #before: readonly Fingerprint[] = shared.map(fingerprint);
  readonly #keyCount: number = countKeys();

  /** Whether a key was added or removed. Cheap enough to call after every input. */
  hasNewKey(): boolean {
    return countKeys() !== this.#keyCount;
  }

  /** The names of the properties that changed. */
  changed(): string[] {
    return shared.flatMap((owner, at) => {
      const before = this.#before[at] ?? [];
      const after = fingerprint(owner);
      if (after.length !== before.length) return [`shared object ${at} has other keys`];
      return after.flatMap(([key, descriptor], index) => {
        const [, was] = before[index] ?? [];
        const isSame = Object.is(was?.value, descriptor.value) && was?.get === descriptor.get;
        return isSame ? [] : [`shared object ${at}: ${String(key)}`];
      });
    });
  }
}

const probed = [Object.prototype, Array.prototype, Map.prototype, Function.prototype] as const;

function countKeys(): number {
  let count = 0;
  for (const prototype of probed) count += Object.getOwnPropertyNames(prototype).length;
  return count;
}
