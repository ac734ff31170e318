/** Writes that wait together share a commit, as far as one object has room for them. */

import { expect, test } from "vitest";
import { body, ref } from "../backend/support.ts";
import { SimulatedBucket } from "./simulated-bucket.ts";

test("a write that does not fit into a commit goes into the next one", async () => {
  const bucket = new SimulatedBucket();
  bucket.maxObjectBytes = 100_000;
  const bodies = new Map([..."abcdefg"].map((name) => [name, body(name, name.repeat(30_000))]));
  await using writer = await bucket.open();
  await Promise.all(bodies.values().map((each) => writer.apply("native", each)));
  expect(bucket.keys(/commit$/).length).toBeGreaterThanOrEqual(3);
  expect(bucket.keys(/commit$/).length).toBeLessThan(bodies.size);
  await using reader = await bucket.open();
  for (const [name, written] of bodies)
    expect((await reader.get(ref(name), "native")).body).toEqual(written);
});
