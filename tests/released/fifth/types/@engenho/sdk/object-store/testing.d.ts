/** The hooks of the conformance suite, for stores that `createObjectStoreBackend` opens. */
import type { PluginTesting } from "../plugin/index.ts";
import type { ObjectStore } from "./object-store.ts";
/**
 * Returns a plugin's `testing` member, except for `scratch`.
 *
 * @param open Returns the objects of the store at an address. Each hook closes them.
 *
 * @example
 * testing: { ...objectStoreTesting(openBucket), scratch: (address, name) => `${address}-${name}` }
 */
export declare function objectStoreTesting(open: (address: string) => ObjectStore | Promise<ObjectStore>): Required<Pick<PluginTesting, "destroy" | "copy" | "compact" | "truncate">>;
//# sourceMappingURL=testing.d.ts.map