/** What the faces and the suite need to know about a store that may be a mix. */
import type { Capabilities, ResourceRef, StoreBackend } from "../contract/index.ts";
/** The kind in which a part remembers its mix. It is not a Kubernetes object. */
export declare const mixRecordKind = "MixRecord.engenho.dev";
type Store = Pick<StoreBackend, "capabilities">;
type PartOf = (ref: ResourceRef) => Store;
/**
 * Lets {@link capabilitiesFor} find a resource's part. The link is on the capabilities because
 * wrappers pass those on, and is not enumerable so that they remain plain data.
 */
export declare function linkToParts(capabilities: Capabilities, partOf: PartOf, parts: readonly Store[]): Capabilities;
/** Whether other processes can open the store, or any part of it. */
export declare function hasSharedPart({ capabilities }: Store): boolean;
/** The capabilities of the part that stores a resource, or the store's own if it is not a mix. */
export declare function capabilitiesFor({ capabilities }: Store, ref: ResourceRef): Capabilities;
export {};
//# sourceMappingURL=mix-parts.d.ts.map