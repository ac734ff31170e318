/** How much room a store takes, and what happens when the server has none left. */

import { BackendError, encodeSnapshot } from "@engenho/sdk";
import { expect, test } from "vitest";
import { body, failure, ref } from "../backend/support.ts";
import { type Network, SimulatedBucket } from "./simulated-bucket.ts";

function snapshotOf(count: number, bytes: number): Uint8Array {
  const names = Array.from({ length: count }, (_, index) => `n${index}`);
  return encodeSnapshot(
    names.map((name) => ({ ref: ref(name), envelope: body(name, "x".repeat(bytes)) })),
  );
}

function fullAt(isRefused: (key: string) => boolean): Network {
  return async ({ method, key }, send) => {
    if (method === "create" && isRefused(key)) throw new BackendError("no_space", "out of memory");
    return send();
  };
}

function bucketWithParts(): SimulatedBucket {
  return Object.assign(new SimulatedBucket(), { maxObjectBytes: 65_536 });
}

test("a write of 1 kB to a store of 1 MB uploads under 8 kB, and the log stays under 5 MB", async () => {
  const bucket = bucketWithParts();
  let uploaded = 0;
  let largest = 0;
  await using store = await bucket.open(async ({ method, key }, send) => {
    const result = send();
    if (method !== "create") return result;
    uploaded += bucket.objects.get(key)?.length ?? 0;
    const stored = [...bucket.objects.values()].reduce((sum, { length }) => sum + length, 0);
    largest = Math.max(largest, stored);
    return result;
  });
  await store.restore(snapshotOf(1_000, 1_000));
  uploaded = 0;
  const writes = 1_100;
  for (let index = 0; index < writes; index++)
    await store.apply("native", body("n0", `${index}`.padEnd(1_000)));
  expect(uploaded / writes).toBeLessThan(8_000);
  expect(largest).toBeLessThan(5e6);
});

test.for([/2\.part-.*-4$/, /2\.commit/])(
  "a restore that loses a race and is then refused at %s frees its space",
  async (pattern) => {
    const bucket = bucketWithParts();
    let isRacing = true;
    const refusing = fullAt((key) => pattern.test(key));
    await using other = await bucket.open();
    await using store = await bucket.open(async (request, send) => {
      if (request.key.endsWith("1.commit") && isRacing) {
        isRacing = false;
        await other.apply("native", body("a"));
      }
      // This part is still in flight when another is refused.
      if (request.key.endsWith("-3")) await new Promise((resolve) => setImmediate(resolve));
      return refusing(request, send);
    });
    const error = await failure(store.restore(snapshotOf(6, 20_000)));
    expect(error).toMatchObject({ code: "no_space", outcome: "none" });
    expect(bucket.keys(/part/)).toEqual([]);
  },
);

test("a restore keeps its parts if the server has stored the commit that it refused", async () => {
  const bucket = bucketWithParts();
  await using store = await bucket.open(async ({ method, key }, send) => {
    const result = send();
    if (method === "create" && key.endsWith("commit")) throw new BackendError("no_space", "full");
    return result;
  });
  await failure(store.restore(snapshotOf(3, 20_000)));
  await using other = await bucket.open();
  expect(other.resourceCount()).toBe(3);
});

test.for([
  { lostRequests: 0, parts: 0 },
  { lostRequests: 1, parts: 3 },
])(
  "after $lostRequests lost requests, an uncertain refusal leaves $parts parts",
  async ({ lostRequests, parts }) => {
    const bucket = bucketWithParts();
    let attempts = 0;
    await using store = await bucket.open(async ({ method, key }, send) => {
      if (method !== "create" || !key.endsWith("commit")) return send();
      if (attempts++ < lostRequests) throw new Error("the request may still arrive");
      throw new BackendError("no_space", "full", { outcome: "unknown" });
    });
    expect((await failure(store.restore(snapshotOf(3, 20_000)))).code).toBe("no_space");
    expect(bucket.keys(/part/)).toHaveLength(parts);
  },
);

test("a store on a full server opens and gives a snapshot, and takes writes once there is room", async () => {
  const bucket = new SimulatedBucket();
  await using earlier = await bucket.open();
  await earlier.apply("native", body("a"));
  let isFull = true;
  await using store = await bucket.open(fullAt(() => isFull));
  const advice = expect.stringMatching(/out of memory.*raise the server's limit/);
  expect(await store.snapshot()).toEqual(await earlier.snapshot());
  expect(await failure(store.delete(ref("a")))).toMatchObject({ code: "no_space", reason: advice });
  expect(store.diagnostics()["problems"]).toEqual([advice]);
  isFull = false;
  await store.delete(ref("a"));
  expect(store.diagnostics()["problems"]).toBeUndefined();
});

test("a server that was full at the open must still refuse an existing key", async () => {
  const bucket = new SimulatedBucket();
  await (await bucket.open()).close();
  let network = fullAt(() => true);
  await using store = await bucket.open((request, send) => network(request, send));
  network = async ({ method, key }, send) => {
    if (method === "create") bucket.objects.delete(key);
    return send();
  };
  expect((await failure(store.apply("native", body("a")))).code).toBe("unsupported");
  expect(bucket.keys(/commit/)).toEqual([]);
});

test.for([
  [999, undefined],
  [1_000, [expect.stringContaining("of its own")]],
] as const)("the warnings with %i keys of other programs", async ([count, warnings]) => {
  const bucket = new SimulatedBucket();
  for (let index = 0; index < count; index++) bucket.objects.set(`x${index}`, new Uint8Array(1));
  await using store = await bucket.open();
  expect(store.diagnostics()["warnings"]).toEqual(warnings);
});
