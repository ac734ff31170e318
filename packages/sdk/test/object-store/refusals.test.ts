/** A bucket or a client that cannot be trusted is refused, and never taken for an empty store. */

import { BackendError } from "@engenho/sdk";
import { createObjectStoreBackend } from "@engenho/sdk/object-store";
import { expect, test, vi } from "vitest";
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

test("a commit that the bucket refuses has no effect, even if the bucket then refuses reads", async () => {
  const bucket = await bucketWithData();
  let isRefusing = false;
  await using store = await bucket.open(async ({ method, key }, send) => {
    isRefusing ||= method === "create" && key.endsWith(".commit");
    if (isRefusing) throw new BackendError("permission_denied", "expired", { outcome: "none" });
    return send();
  });
  expect(await failure(store.apply("native", body("b")))).toMatchObject({
    code: "permission_denied",
    outcome: "none",
  });
});

test.for([{ remove: undefined }, { maxObjectBytes: 1 }])(
  "a client with %o is refused and closed before any request",
  async (fault) => {
    const bucket = new SimulatedBucket();
    const close = vi.fn<() => Promise<void>>(async () => {});
    const client = Object.assign(bucket.client(), fault, { close });
    await expect(createObjectStoreBackend(client, { name: "test" })).rejects.toThrow(
      `objects.${Object.keys(fault).join()} must be`,
    );
    expect(close).toHaveBeenCalledOnce();
    expect(bucket.requests).toEqual([]);
  },
);
