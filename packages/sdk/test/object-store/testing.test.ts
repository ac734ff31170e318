/** The hooks that destroy, copy and damage a scratch store touch only what they are asked to. */

import { objectStoreTesting } from "@engenho/sdk/object-store";
import { expect, test } from "vitest";
import { body, failure, ref } from "../backend/support.ts";
import { SimulatedBucket } from "./simulated-bucket.ts";

async function bucketWith(...names: string[]): Promise<SimulatedBucket> {
  const bucket = new SimulatedBucket();
  await using store = await bucket.open();
  for (const name of names) await store.apply("native", body(name));
  return bucket;
}

test("destroy removes the store, and leaves other objects", async () => {
  const bucket = await bucketWith("a", "b");
  bucket.objects.set("notes.txt", Uint8Array.of(1));
  await objectStoreTesting(() => bucket.client()).destroy("store");
  expect(bucket.keys()).toEqual(["notes.txt"]);
});

test("copy replaces a longer log, and does not change its source", async () => {
  const [from, to] = [await bucketWith("a"), await bucketWith("x", "y", "z")];
  const before = new Map(from.objects);
  const testing = objectStoreTesting((address) => (address === "from" ? from : to).client());
  await testing.copy("from", "to");
  expect(from.objects).toEqual(before);
  await using copy = await to.open();
  expect((await copy.list("Job", undefined, "native")).items).toMatchObject([{ ref: ref("a") }]);
});

test("truncate damages one resource, and refuses a missing one", async () => {
  const bucket = await bucketWith("a", "b");
  const testing = objectStoreTesting(() => bucket.client());
  await testing.truncate("store", ref("a"));
  expect((await failure(testing.truncate("store", ref("c")))).code).toBe("not_found");
  await using store = await bucket.open();
  expect((await failure(store.get(ref("a"), "native"))).code).toBe("corrupt");
  expect((await store.get(ref("b"), "native")).body).toEqual(body("b"));
});
