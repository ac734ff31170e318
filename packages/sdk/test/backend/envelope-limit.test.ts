/** A driver declares the largest envelope, and the SDK derives the limits for manifests. */

import { createBackend, type Driver, encodeEnvelope, encodeSnapshot } from "@engenho/sdk";
import { encode } from "cborg";
import { expect, test } from "vitest";
import { MapDriver } from "./map-driver.ts";
import { failure, open, ref } from "./support.ts";

const limit = 100_000;

function limited(maxEnvelopeBytes: unknown = limit): Driver & MapDriver {
  return Object.assign(new MapDriver(), { maxEnvelopeBytes: maxEnvelopeBytes as number });
}

test("a body of maxBodyBytes fits, even with the longest reference", async () => {
  const driver = limited();
  await using backend = await open(driver);
  expect(backend.capabilities).toMatchObject({ maxEnvelopeBytes: limit, maxBodyBytes: 95_904 });
  const longest = "😀".repeat(253);
  const envelopeOf = (bytes: number): Uint8Array =>
    encodeEnvelope({
      ref: { kind: longest, name: longest, namespace: longest },
      format: "yaml",
      payload: new Uint8Array(bytes),
    });
  await backend.apply("native", envelopeOf(95_904));
  expect([...driver.stored.values()][0]?.envelope.length).toBeLessThanOrEqual(limit);
  expect((await failure(backend.apply("native", envelopeOf(95_905)))).code).toBe("too_large");
});

test("a wasteful envelope above the limit never reaches the driver", async () => {
  const driver = limited();
  await using backend = await open(driver);
  const envelope = encode({ ref: ref("a"), payload: Array.from({ length: 60_000 }, () => 200) });
  const snapshot = encodeSnapshot([{ ref: ref("a"), envelope }]);
  expect((await failure(backend.apply("native", envelope))).code).toBe("too_large");
  expect((await failure(backend.restore(snapshot))).code).toBe("too_large");
  expect(driver.steps).toEqual([]);
});

test("declared limits are lowered, and never raised", async () => {
  const kinds = [
    { kind: "Small", maxBodyBytes: 2_000 },
    { kind: "Large", maxBodyBytes: 200_000 },
  ];
  const capabilities = { maxBodyBytes: 50_000, kinds };
  await using backend = await createBackend(limited(), { name: "test", capabilities });
  expect(backend.capabilities).toMatchObject({
    maxBodyBytes: 50_000,
    kinds: [{ maxBodyBytes: 2_000 }, { maxBodyBytes: 95_904 }],
  });
});

test.each([4_096, 1.5e4 + 0.5, "1MB", Number.NaN])("the limit %s is refused", async (value) => {
  await expect(open(limited(value))).rejects.toThrow(/maxEnvelopeBytes must be an integer/);
});
