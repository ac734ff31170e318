/** A directory listing as plain data that can be sent between threads. */
import type { Dirent } from "node:fs";
/** The names in a directory, grouped by entry type and unsorted. */
export interface Listing {
    readonly directories: readonly string[];
    readonly files: readonly string[];
    readonly links: readonly string[];
    readonly others: readonly string[];
}
/** Groups the result of `readdir` by entry type. */
export declare function listingOf(entries: readonly Dirent[]): Listing;
//# sourceMappingURL=listing.d.ts.map