/** Recognises errors across realms and across copies of this package. */

/**
 * Whether a value is an Error, including one from another realm, as in Jest and vitest's vmThreads.
 */
export function isError(value: unknown): value is Error {
  return value instanceof Error || Object.prototype.toString.call(value) === "[object Error]";
}

/** The standard `instanceof` check, for classes that override `Symbol.hasInstance`. */
export function inheritsFrom(value: unknown, type: { readonly prototype: object }): boolean {
  return Object.prototype.isPrototypeOf.call(type.prototype, value as object);
}
