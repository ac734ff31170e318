/** What a directory has, as data: it crosses threads. */
import type { Dirent } from "node:fs";
/** The names in a directory by what they stand for, in no order. */
export interface Listing {
    readonly directories: readonly string[];
    readonly files: readonly string[];
    readonly links: readonly string[];
    readonly others: readonly string[];
}
/** Sorts out what `readdir` gives with types. */
export declare function listingOf(entries: readonly Dirent[]): Listing;
//# sourceMappingURL=listing.d.ts.map