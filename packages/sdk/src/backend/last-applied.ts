/** Lets a move recognize its copy in a system that edits what it stores. */

/** It is not enumerable, so that users of the object never meet it. */
const lastApplied = Symbol.for("engenho.lastApplied");

/**
 * Attaches the envelope that a resource was last written from to the `object` of its `live`.
 *
 * @param read Returns undefined if another client has edited the resource since.
 */
export function setLastApplied(object: object, read: () => Uint8Array | undefined): void {
  Object.defineProperty(object, lastApplied, { value: read });
}

/** Undefined if the backend does not say. */
export function lastAppliedOf(object: object | undefined): Uint8Array | undefined {
  const read = Reflect.get(object ?? {}, lastApplied) as (() => Uint8Array | undefined) | undefined;
  return read?.();
}
