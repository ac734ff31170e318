/** Builds a backend from another one and a few replacements. */

import { type OptionalMethod, optionalMethods } from "./optional-methods.ts";
import type { StoreBackend } from "./store-backend.ts";

type RequiredMember = Exclude<keyof StoreBackend, OptionalMethod | typeof Symbol.asyncDispose>;

const requiredMembers: Record<RequiredMember, "value" | "method"> = {
  name: "value",
  capabilities: "value",
  apply: "method",
  get: "method",
  list: "method",
  delete: "method",
  watch: "method",
  snapshot: "method",
  restore: "method",
  resourceCount: "method",
  subscriberCount: "method",
  diagnostics: "method",
  close: "method",
};

/** The key of the suite's private hook, which `addDriverAudit` describes. */
export const auditDriver: unique symbol = Symbol.for("engenho.backend.auditDriver");

/** Marks a backend whose `snapshot` reports facts, and whose `restore` follows them. */
export const honoursFacts: unique symbol = Symbol.for("engenho.backend.honoursFacts");

/**
 * Returns a backend that has the members of `overrides`, and forwards all others to `backend`. That
 * includes the optional methods that `backend` has, unless `overrides` sets them to undefined.
 * `await using` calls the wrapper's `close`.
 *
 * @throws TypeError if a method is missing or is not a function.
 *
 * @example
 * const logged = wrapBackend(store, {
 *   async delete(ref, options) {
 *     await store.delete(ref, options);
 *     console.log(`deleted ${formatReference(ref)}`);
 *   },
 * });
 */
export function wrapBackend(
  backend: StoreBackend,
  overrides: { readonly [Name in keyof StoreBackend]?: StoreBackend[Name] | undefined },
): StoreBackend {
  const wrapper = {} as StoreBackend;
  const ownerOf = (name: keyof StoreBackend): object =>
    overrides[name] === undefined ? backend : overrides;
  for (const name of Object.keys(requiredMembers) as RequiredMember[]) {
    if (requiredMembers[name] === "method") forwardMethod(wrapper, name, ownerOf(name));
    else forwardValue(wrapper, name, ownerOf(name));
  }
  for (const name of optionalMethods) {
    const owner = name in overrides ? overrides : backend;
    if (owner[name] !== undefined) forwardMethod(wrapper, name, owner);
  }
  if (overrides[Symbol.asyncDispose] === undefined && overrides.close !== undefined)
    wrapper[Symbol.asyncDispose] = () => wrapper.close();
  else forwardMethod(wrapper, Symbol.asyncDispose, ownerOf(Symbol.asyncDispose));
  if (auditDriver in backend) forwardValue(wrapper, auditDriver, backend);
  // A replacement may drop the options.
  if (honoursFacts in backend && overrides.restore === undefined)
    forwardValue(wrapper, honoursFacts, backend);
  return wrapper;
}

function forwardMethod(wrapper: object, name: string | symbol, owner: object): void {
  const method: unknown = Reflect.get(owner, name);
  if (typeof method !== "function")
    throw new TypeError(`wrapBackend: ${String(name)} must be a function`);
  Reflect.set(wrapper, name, method.bind(owner));
}

/** Reads the value each time, because it may be a getter. */
function forwardValue(wrapper: object, name: string | symbol, owner: object): void {
  const get = (): unknown => Reflect.get(owner, name);
  Object.defineProperty(wrapper, name, { get, enumerable: true, configurable: true });
}
