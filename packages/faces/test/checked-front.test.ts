/** A store, a mix and a federation refuse the same calls in the same way. */

import {
  createInMemoryBackend,
  encodeEnvelope,
  encodeSnapshot,
  type FormatAdapter,
  type StoreBackend,
} from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { Federation, mix } from "../src/index.ts";
import { failureOf, manifest, memory } from "./support.ts";

const secret = new TextEncoder().encode("password=hunter2");

function quoting(Failure: ErrorConstructor): FormatAdapter {
  return {
    name: "note",
    format: "note",
    reference(body) {
      throw new Failure(`cannot parse ${new TextDecoder().decode(body)}`);
    },
  };
}

type Opener = (
  store: StoreBackend,
  adapters: FormatAdapter[],
) => Promise<StoreBackend | Federation>;

const fronts: Record<string, Opener> = {
  store: async (store) => store,
  mix: (otherwise, adapters) => mix({ routes: [], otherwise, adapters }),
  federation: async (store, adapters) =>
    new Federation({ members: [store], routing: { policy: "first" }, adapters }),
};

describe.each(Object.entries(fronts))("a %s", (_, open) => {
  test.each([Error, TypeError])("hides what an adapter's %o quotes", async (Failure) => {
    const adapters = [quoting(Failure)];
    await using store = await createInMemoryBackend({ adapters });
    const front = await open(store, adapters);
    for (const call of [front.apply("note", secret), front.validate?.("note", secret)]) {
      const failure = await failureOf(Promise.resolve(call));
      expect(failure).toMatchObject({ code: "internal", outcome: "none" });
      expect(failure.message).not.toContain("hunter2");
    }
  });

  test("rejects arguments of the wrong type with a TypeError", async () => {
    await using store = await createInMemoryBackend();
    const front = await open(store, []);
    const body = manifest("Secret", "a");
    await expect(front.apply(undefined as never, body)).rejects.toBeInstanceOf(TypeError);
    await expect(front.list(1 as never, undefined, "yaml")).rejects.toBeInstanceOf(TypeError);
    await expect(front.delete(null as never)).rejects.toBeInstanceOf(TypeError);
  });
});

test("a mix restores nothing if an envelope is too large for one part", async () => {
  const first = await memory("first");
  const small = await memory("small", { maxEnvelopeBytes: 8_192 });
  await using store = await mix({ routes: [{ kinds: ["A"], backend: first }], otherwise: small });
  const entries = ["A", "B"].map((kind) => {
    const ref = { kind, name: "a" };
    const plain = encodeEnvelope({ ref, payload: secret });
    // Adds a key "x" with a string of 10,000 bytes to the CBOR map.
    const padding = [0x61, 0x78, 0x59, 0x27, 0x10, ...new Uint8Array(10_000)];
    return { ref, envelope: Uint8Array.of(0xa3, ...plain.subarray(1), ...padding) };
  });
  expect((await failureOf(store.restore(encodeSnapshot(entries)))).code).toBe("too_large");
  expect([store.capabilities.maxEnvelopeBytes, store.resourceCount()]).toEqual([8_192, 0]);
});
