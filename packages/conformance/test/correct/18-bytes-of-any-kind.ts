/**
 * Bodies and snapshots are Buffers or a subclass of Uint8Array, in the middle of larger buffers.
 * References are frozen, have no prototype and list their fields in another order.
 *
 * Why this is correct: the contract accepts any Uint8Array, and any object with the fields of a
 * reference.
 */

import { defineSubject } from "@engenho/conformance";
import { createInMemoryBackend, type Resource, type StoreBackend } from "@engenho/sdk";
import { readsWith, variantOf } from "./variants.ts";

class Chunk extends Uint8Array<ArrayBuffer> {}

let served = 0;

/** A view of the same bytes inside a larger buffer. */
function oddBytes(bytes: Uint8Array): Uint8Array {
  const before = 1 + (served++ % 7);
  const larger = new Uint8Array(before + bytes.length + 5).fill(0x7b);
  larger.set(bytes, before);
  const { buffer } = larger;
  return served % 2 === 0
    ? Buffer.from(buffer, before, bytes.length)
    : new Chunk(buffer, before, bytes.length);
}

function oddResource({ ref, revision, format, body }: Resource): Resource {
  const { namespace, name, kind } = ref;
  const fields = namespace === undefined ? { name, kind } : { namespace, name, kind };
  const oddRef = Object.freeze(Object.assign(Object.create(null) as object, fields));
  return { revision, format, body: oddBytes(body), ref: oddRef };
}

async function openStore(): Promise<StoreBackend> {
  const inner = await createInMemoryBackend();
  return variantOf(inner, {
    ...readsWith(inner, oddResource),
    snapshot: async (options) => oddBytes(await inner.snapshot(options)),
  });
}

export default defineSubject({ name: "bytes of any kind", open: openStore });
