/** A reference as people read it in messages. */
import type { ResourceRef } from "../contract/index.ts";
/** `Pod default/nginx`, or `ClusterRole admin`; control characters are escaped and long fields cut. */
export declare function formatReference(ref: ResourceRef): string;
/** Text on one line of a message: at most 80 characters, line breaks and control characters escaped. */
export declare function printable(text: string): string;
//# sourceMappingURL=format-reference.d.ts.map