/** The internal option that lets a caller share envelopes with the cache. */

import { expect, test } from "vitest";
import { createInMemoryBackend, encodeEnvelope, type ReadOptions } from "../../src/index.ts";
import { sharesBytes } from "../../src/internal/index.ts";

const shared = { [sharesBytes]: true } as ReadOptions;

test.each([
  ["both calls", shared, shared, true],
  ["only the apply", shared, {}, false],
  ["only the list", {}, shared, false],
])("with the option in %s, a list copies or shares accordingly", async (_, write, read, isSame) => {
  await using store = await createInMemoryBackend();
  const envelope = encodeEnvelope({ ref: { kind: "A", name: "a" }, payload: Uint8Array.of(1) });
  await store.apply("native", envelope, write);
  const { items } = await store.list("A", undefined, "native", read);
  expect(items[0]?.body).toEqual(envelope);
  expect(items[0]?.body === envelope).toBe(isSame);
});
