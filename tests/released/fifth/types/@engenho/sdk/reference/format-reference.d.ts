/** Formats references and other user text for messages. */
import type { ResourceRef } from "../contract/index.ts";
/**
 * Formats a reference as `Pod default/nginx` or `ClusterRole admin`. Escapes control characters and
 * truncates long fields.
 */
export declare function formatReference(ref: ResourceRef): string;
/**
 * Makes text safe for a one-line message: truncates it to 80 characters and escapes control
 * characters.
 */
export declare function printable(text: string): string;
//# sourceMappingURL=format-reference.d.ts.map