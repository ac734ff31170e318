/** Test data: new manifests and filled stores. */

import { createInMemoryBackend, encodeEnvelope, type StoreBackend } from "@engenho/sdk";
import { type Manifest, manifest } from "./manifests.ts";

let next = 0;

/** Yields manifests that were never used before, so that caches cannot help. */
export function* freshStream(count: number): Generator<Manifest, void, undefined> {
  const first = next;
  next += count;
  for (let i = 0; i < count; i++) yield manifest(first + i);
}

/** Like {@link freshStream}, as an array. */
export function freshManifests(count: number): readonly Manifest[] {
  return [...freshStream(count)];
}

/** Creates one value for each round and shares it, so that all contestants get the same work. */
export function byRound<T>(make: () => T): (round: number) => T {
  let present: { readonly round: number; readonly value: T } | undefined;
  return (round) => {
    if (present?.round !== round) {
      present = undefined; // it may be large, so release it before creating the next
      present = { round, value: make() };
    }
    return present.value;
  };
}

/** The manifest as an envelope with a YAML payload. */
export function envelopeOf({ ref, bytes }: Manifest): Uint8Array {
  return encodeEnvelope({ ref, format: "yaml", payload: bytes });
}

/** An in-memory store with these manifests, applied in the cheapest format. */
export async function storeOf(held: Iterable<Manifest>): Promise<StoreBackend> {
  const store = await createInMemoryBackend();
  for (const one of held) await store.apply("native", envelopeOf(one));
  return store;
}
