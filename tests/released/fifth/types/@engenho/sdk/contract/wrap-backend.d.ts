/** Builds a backend from another one and a few replacements. */
import type { StoreBackend } from "./store-backend.ts";
/** The key of the suite's private hook, which `addDriverAudit` describes. */
export declare const auditDriver: unique symbol;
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
export declare function wrapBackend(backend: StoreBackend, overrides: {
    readonly [Name in keyof StoreBackend]?: StoreBackend[Name] | undefined;
}): StoreBackend;
//# sourceMappingURL=wrap-backend.d.ts.map