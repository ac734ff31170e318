/** Which files of the tree hold which reference, kept in memory beside it. */
import { type ResourceRef } from "@engenho/sdk";
/** Files at other paths than {@link storePath} are possible where another implementation laid out the tree. */
export declare class StoreIndex {
    #private;
    /** Whether every file holds the reference whose place it is. */
    get isTidy(): boolean;
    /** The paths of all files that are ours. */
    paths(): Iterable<string>;
    /** Forgets everything. */
    clear(): void;
    /** Has what another one has, which is not to be used any more. */
    takeOver(other: StoreIndex): void;
    /** Notes that this store has written a reference to its place, durably. */
    set(path: string): void;
    /** Notes that a file was found to hold this reference. */
    setFound(path: string, ref: ResourceRef): void;
    /** Whether a file was found, and not confirmed. Those that are not at home always are: they move when they are written. */
    isFound(path: string): boolean;
    /** Notes that what was found is durable now. */
    confirm(path: string): void;
    /** Notes that a file is damaged. */
    setDamaged(path: string): void;
    /** Notes that a file is gone. */
    delete(path: string): void;
    /** Whether a file holds this reference. */
    holds(path: string, ref: ResourceRef): boolean;
    /** Whether a file holds another reference than this one. */
    holdsAnother(path: string, ref: ResourceRef): boolean;
    /** The files that hold this reference, and damaged ones that can have held no other. */
    pathsOf(ref: ResourceRef): readonly string[];
}
//# sourceMappingURL=store-index.d.ts.map