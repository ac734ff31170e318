/** What the faces and the suite need to know about a store that may be a mix. */

import type { Capabilities, ResourceRef, StoreBackend } from "../contract/index.ts";

/** The kind in which a part remembers its mix. It is not a Kubernetes object. */
export const mixRecordKind = "MixRecord.engenho.dev";

type Store = Pick<StoreBackend, "capabilities">;
type PartOf = (ref: ResourceRef) => Store;

/** Registered, so that it also works between two copies of the SDK. */
const partOfKey = Symbol.for("engenho.mix.partOf");
const partsKey = Symbol.for("engenho.mix.parts");

/**
 * Lets {@link capabilitiesFor} find a resource's part. The link is on the capabilities because
 * wrappers pass those on, and is not enumerable so that they remain plain data.
 */
export function linkToParts(
  capabilities: Capabilities,
  partOf: PartOf,
  parts: readonly StoreBackend[],
): Capabilities {
  const links = { [partOfKey]: { value: partOf }, [partsKey]: { value: parts } };
  return Object.defineProperties({ ...capabilities }, links);
}

/** The stores that hold the resources of a mix, or the store itself if it is not a mix. */
export function partsOf(store: StoreBackend): readonly StoreBackend[] {
  const parts: readonly StoreBackend[] | undefined = Reflect.get(store.capabilities, partsKey);
  return parts?.flatMap((part) => partsOf(part)) ?? [store];
}

/** Whether other processes can open the store, or any part of it. */
export function hasSharedPart({ capabilities }: Store): boolean {
  const parts: readonly Store[] = Reflect.get(capabilities, partsKey) ?? [];
  return capabilities.sharing === "shared" || parts.some(hasSharedPart);
}

/** The capabilities of the part that stores a resource, or the store's own if it is not a mix. */
export function capabilitiesFor({ capabilities }: Store, ref: ResourceRef): Capabilities {
  const partOf: PartOf | undefined = Reflect.get(capabilities, partOfKey);
  return partOf === undefined ? capabilities : capabilitiesFor(partOf(ref), ref);
}
