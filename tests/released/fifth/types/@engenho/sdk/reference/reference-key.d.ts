/** Converts a reference to a string key for maps and key-value stores. */
import type { ResourceRef } from "../contract/index.ts";
/**
 * Returns a unique key for a reference: its kind, namespace (empty if none) and name, joined by
 * NUL. Valid references never contain NUL.
 *
 * @example
 * referenceKey({ kind: "Pod", name: "nginx", namespace: "default" }); // "Pod\0default\0nginx"
 */
export declare function referenceKey(ref: ResourceRef): string;
//# sourceMappingURL=reference-key.d.ts.map