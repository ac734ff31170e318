/** Failovers at moments that a few seeds of random.test.ts would seldom hit. */

import { EventEmitter, on } from "node:events";
import { BackendError, encodeSnapshot } from "@engenho/sdk";
import { objectStoreTesting } from "@engenho/sdk/object-store";
import { ManualClock } from "@engenho/testbed";
import { beforeEach, expect, test } from "vitest";
import { decodeObject, encodeObject } from "../../src/object-store/layout/object-codec.ts";
import { body, failure, ref, settle } from "../backend/support.ts";
import { namesIn } from "./history.ts";
import { type Network, SimulatedBucket } from "./simulated-bucket.ts";

let bucket: SimulatedBucket;
/** Has the resource `kept`, at position 1. */
let replica: Map<string, Uint8Array>;
beforeEach(async () => {
  bucket = new SimulatedBucket();
  bucket.maxObjectBytes = 65_536;
  await write("kept");
  replica = new Map(bucket.objects);
});

const large = (name: string) => body(name, "x".repeat(20_000));

async function write(...names: string[]): Promise<void> {
  await using store = await bucket.open();
  for (const name of names) await store.apply("native", large(name));
}

async function storedNames(): Promise<string[]> {
  await using store = await bucket.open();
  return await namesIn(store);
}

/** The replica takes over during the first request that matches, which fails. */
function failingOverAt(pattern: RegExp): Network {
  return async ({ method, key }, send) => {
    if (bucket.objects === replica || !pattern.test(`${method} ${key}`)) return send();
    bucket.objects = replica;
    throw new Error("the connection was reset");
  };
}

test.for([/create.*part.*-1/, /create.*checkpoint/, /remove/])(
  "a clean-up does not go on after a failover at %s",
  async (pattern) => {
    await write("lost");
    const store = await bucket.open(failingOverAt(pattern), { purge: true });
    expect((await failure(store.close())).code).toBe("unavailable");
    expect(await storedNames()).toEqual(["kept"]);
  },
);

test("a clean-up of a lost history leaves no problem in the diagnostics", async () => {
  await using store = await bucket.open(failingOverAt(/create.*checkpoint/));
  for (let index = 0; bucket.objects !== replica; index++) {
    await store.apply("native", body("lost", `${index}`));
    await settle();
  }
  await expect.poll(() => namesIn(store)).toEqual(["kept"]);
  expect(store.diagnostics()["checkpointError"]).toBeNull();
});

test("a restore whose parts are lost is not committed", async () => {
  await using store = await bucket.open(failingOverAt(/create.*commit/));
  const entries = ["a", "b"].map((name) => ({ ref: ref(name), envelope: large(name) }));
  expect((await failure(store.restore(encodeSnapshot(entries)))).code).toBe("unavailable");
  expect(await storedNames()).toEqual(["kept"]);
});

test("no commit goes to a server that has lost the whole store", async () => {
  bucket.objects.clear();
  replica.clear();
  await using store = await bucket.open(failingOverAt(/create.*commit/));
  await failure(store.apply("native", body("a")));
  expect(bucket.keys()).toEqual([]);
});

test("a commit that is lost and replaced while it is read is no damage", async () => {
  await write("lost");
  const network = failingOverAt(/get.*2.commit/);
  await using store = await bucket.open(async (request, send) => {
    const result = await network(request, send);
    if (result === undefined && request.key.endsWith("2.commit")) await write("new");
    return result;
  });
  expect(await namesIn(store)).toEqual(["kept", "new"]);
});

test("the end of the server's stream counts as a failure", async () => {
  await write("lost");
  const stream = new EventEmitter();
  const watch = (signal: AbortSignal) => on(stream, "change", { signal });
  await using store = await bucket.open(undefined, { watch, clock: new ManualClock() });
  await settle();
  bucket.objects = replica;
  stream.emit("error", new Error("the connection was reset"));
  await settle();
  expect(await failure(store.apply("native", body("a")))).toMatchObject({ outcome: "none" });
});

test("the repeated removal of a stray commit spares the next commit at its position", async () => {
  await write("lost");
  let isFirst = true;
  await using stale = await bucket.open(async ({ method }, send) => {
    const result = send();
    if (method !== "remove" || !isFirst) return result;
    isFirst = false;
    await write("n2", "n3");
    throw new Error("the reply was lost");
  });
  bucket.objects = replica;
  await failure(stale.apply("native", body("stray")));
  expect(await storedNames()).toEqual(["kept", "n2", "n3"]);
});

test("a writer that loses its connection behind a gap removes its commit when it is back", async () => {
  await write("lost");
  let isDown: boolean | undefined;
  await using stale = await bucket.open(async ({ key, method }, send) => {
    if (isDown) throw new BackendError("unavailable", "down", { retryable: false });
    if (method === "create" && key.endsWith("commit")) isDown ??= true;
    return send();
  });
  bucket.objects = replica;
  await failure(stale.apply("native", body("stray")));
  isDown = false;
  await expect.poll(() => namesIn(stale)).toEqual(["kept"]);
  expect(await storedNames()).toEqual(["kept"]);
});

test("a checkpoint that finds its key taken leaves no parts", async () => {
  await write("second");
  const { compact } = objectStoreTesting(() => bucket.client());
  await compact("");
  const before = bucket.keys();
  await compact("");
  expect(bucket.keys()).toEqual(before);
});

test("a checkpoint of a lost history, as 0.4.0 could leave it, does not stop a handle", async () => {
  await write("lost");
  await objectStoreTesting(() => bucket.client()).compact("");
  const [key = ""] = bucket.keys(/checkpoint/);
  const left = bucket.objects;
  bucket.objects = replica;
  await write("new");
  for (const part of left.keys())
    if (part.includes("part")) replica.set(part, left.get(part) as Uint8Array);
  const withoutFloor = key.replace(/2$/, "0");
  const checkpoint = decodeObject(key, left.get(key) as Uint8Array);
  replica.set(withoutFloor, encodeObject({ ...checkpoint, key: withoutFloor }));

  const clock = new ManualClock();
  await using store = await bucket.open(undefined, { clock, pollMs: 1_000 });
  // A quiet handle verifies its last commit after ten seconds.
  await clock.move(13_000);
  expect(await namesIn(store)).toContain("kept");
});

test.for([/create.*3.commit/, /^list $/])(
  "a stray commit stays if another writer passes it after %s",
  async (pattern) => {
    await write("lost");
    let isDue = false;
    await using stale = await bucket.open(async ({ method, key }, send) => {
      const result = send();
      if (!isDue || !pattern.test(`${method} ${key}`)) return result;
      isDue = false;
      await write("n4");
      return result;
    });
    bucket.objects = replica;
    await write("n2");
    isDue = true;
    await failure(stale.apply("native", body("stray")));
    expect(await storedNames()).toEqual(["kept", "n2", "n4"]);
  },
);
