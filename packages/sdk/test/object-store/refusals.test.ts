/** A bucket or a client that cannot be trusted is refused, and never taken for an empty store. */

import { createObjectStoreBackend } from "@engenho/sdk/object-store";
import { expect, test } from "vitest";
import { body, failure } from "../backend/support.ts";
import { SimulatedBucket } from "./simulated-bucket.ts";

async function bucketWithData(): Promise<SimulatedBucket> {
  const bucket = new SimulatedBucket();
  await using store = await bucket.open();
  await store.apply("native", body("a"));
  return bucket;
}

test.for([
  { state: "missing", bytes: undefined },
  { state: "unreadable", bytes: Uint8Array.of(1, 2, 3) },
])("a store whose format object is $state is corrupt, and stays as it is", async ({ bytes }) => {
  const bucket = await bucketWithData();
  const [key = ""] = bucket.keys(/format/);
  if (bytes === undefined) bucket.objects.delete(key);
  else bucket.objects.set(key, bytes);
  const before = new Map(bucket.objects);
  expect(await failure(bucket.open())).toMatchObject({ code: "corrupt" });
  expect(bucket.objects).toEqual(before);
});

test.for([
  { method: "list", result: [] },
  { method: "list", result: { keys: [], more: true } },
  { method: "get", result: null },
  { method: "get", result: "text" },
])("a client whose $method returns $result is refused", async ({ method, result }) => {
  const client = { ...(await bucketWithData()).client(), [method]: async () => result };
  expect(await failure(createObjectStoreBackend(client, { name: "test" }))).toMatchObject({
    code: "internal",
    reason: expect.stringContaining(`${method} `),
  });
});
