/** A mix passes envelopes to its parts, but the user has sent a manifest. */

import { createBackend, createInMemoryBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { mix } from "../src/index.ts";

test("a manifest that is too large for its part is refused with its own size", async () => {
  const nothing = async () => {};
  const driver = {
    load: async () => ({ entries: [] }),
    put: nothing,
    remove: nothing,
    close: nothing,
    maxEnvelopeBytes: 10_000,
  };
  const backend = await createBackend(driver, { name: "small" });
  await using store = await mix({
    routes: [{ kinds: ["Secret"], backend }],
    otherwise: await createInMemoryBackend(),
  });
  for (const size of [11_000, 300_000]) {
    const manifest = '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"a"}}'.padEnd(size);
    await expect(store.apply("json", Buffer.from(manifest))).rejects.toThrow(
      `the body has ${size} bytes, the limit is ${backend.capabilities.maxBodyBytes}`,
    );
  }
});
