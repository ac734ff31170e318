/**
 * The order of lists and snapshots: by kind, namespace (none first), name, each by its UTF-8 bytes.
 */
import type { ResourceRef } from "../contract/index.ts";
/**
 * Orders text as its UTF-8 bytes are ordered, which is by code point. JavaScript's `<` orders by
 * UTF-16 unit and puts U+1F600 before U+FF5E.
 */
export declare function compareText(a: string, b: string): number;
/**
 * Compares references in list order: by kind, then namespace, then name. Suitable for `Array.sort`.
 */
export declare function compareReferences(a: ResourceRef, b: ResourceRef): number;
/** Whether two references name the same resource. */
export declare function equalReferences(a: ResourceRef, b: ResourceRef): boolean;
//# sourceMappingURL=compare-references.d.ts.map