/** Names for the stores of a system that has no directories. */
import type { StoreContext } from "./subject.ts";
/**
 * The endings of stores whose names extend one another. A random directory never ends like this.
 * They stay different if a subject removes or replaces the hyphens.
 */
export declare const relatedEndings: readonly string[];
/**
 * Returns a name for the context's store, to use as a key prefix, schema or bucket. It has at most
 * 28 lower-case letters, digits and hyphens, and is the same in every process. Unlike a hash of the
 * directory, it lets the suite test stores whose names extend one another.
 *
 * @example
 * open: (context) => openMyBackend({ prefix: storeName(context) }),
 */
export declare function storeName({ directory }: Pick<StoreContext, "directory">): string;
//# sourceMappingURL=store-name.d.ts.map