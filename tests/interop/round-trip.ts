/** Checks that a store returns the bytes that it was given. */

import { decodeEnvelope, decodeSnapshot, type StoreBackend } from "@engenho/sdk";
import { expect } from "vitest";

/** Applies the envelopes, and reads each through a new handle in every way that returns bytes. */
export async function expectRoundTrip(
  open: () => Promise<StoreBackend>,
  envelopes: readonly Uint8Array[],
): Promise<void> {
  {
    await using writer = await open();
    for (const envelope of envelopes) await writer.apply("native", envelope);
  }
  await using store = await open();
  const saved = decodeSnapshot(await store.snapshot()).map(({ envelope }) => hex(envelope));
  for (const envelope of envelopes) {
    const { ref } = decodeEnvelope(envelope);
    expect(hex((await store.get(ref, "native")).body)).toBe(hex(envelope));
    const { items } = await store.list(ref.kind, ref.namespace, "native");
    expect(items.map(({ body }) => hex(body))).toContain(hex(envelope));
    expect(saved).toContain(hex(envelope));
  }
}

function hex(bytes: Uint8Array): string {
  return Buffer.from(bytes).toString("hex");
}
