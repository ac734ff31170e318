/** Work ends while the trouble lasts. */

import { encodeSnapshot } from "@engenho/sdk";
import { createObjectStoreBackend, type ObjectStoreOptions } from "@engenho/sdk/object-store";
import { ManualClock } from "@engenho/testbed";
import { beforeEach, describe, expect, test } from "vitest";
import { body, failure, ref } from "../backend/support.ts";
import { commit, finish, largeSnapshot, namesIn } from "./history.ts";
import { rateLimiter, SlowLink } from "./limits.ts";
import { firstSeed, seedRandomness } from "./seeded.ts";
import { type Network, SimulatedBucket } from "./simulated-bucket.ts";

let bucket: SimulatedBucket;
let clock: ManualClock;
beforeEach(() => {
  bucket = new SimulatedBucket();
  clock = new ManualClock();
  return seedRandomness(firstSeed);
});

const sleep = (ms: number) => new Promise<void>((resolve) => void clock.setTimeout(resolve, ms));

function entriesOf(count: number, bytes: number) {
  const names = Array.from({ length: count }, (_, index) => `n${index}`);
  return names.map((name) => ({ ref: ref(name), envelope: body(name, "x".repeat(bytes)) }));
}

/** Another handle makes one commit for each resource. */
async function fill(count: number, bytes: number): Promise<void> {
  await using store = await bucket.open();
  for (const { envelope } of entriesOf(count, bytes)) await store.apply("native", envelope);
}

describe("at five requests a second, without a burst", () => {
  function open(options: Partial<ObjectStoreOptions> = {}, { rate = 5, delayMs = 10 } = {}) {
    const count = rateLimiter(clock, { rate, burst: 1 });
    const network: Network = async (_, send) => {
      await sleep(delayMs);
      count();
      return send();
    };
    return finish(clock, bucket.open(network, { clock, pollMs: 1_000, ...options }));
  }

  test("a store with a long log opens, even at one request a second", async () => {
    await fill(60, 2_000);
    expect((await open({}, { rate: 1 })).resourceCount()).toBe(60);
  });

  test("writes and a checkpoint finish beside a reader that never pauses", async () => {
    await fill(28, 1);
    const store = await open();
    let isDone = false;
    const read = async () => {
      while (!isDone) await namesIn(store);
    };
    await finish(clock, Promise.all([read(), commit(store, 10).finally(() => (isDone = true))]));
    expect(bucket.keys(/checkpoint/)).toHaveLength(1);
  });

  test("a write finishes although the round trip lets every check through", async () => {
    await fill(1, 1);
    const store = await open({ pollMs: Infinity }, { delayMs: 150 });
    await clock.move(1_000);
    // The read takes the one free request.
    const write = namesIn(store).then(() => store.apply("native", body("a")));
    expect((await finish(clock, write)).operation).toBe("created");
  });

  test("a restore and a purge finish, although their checks take several requests", async () => {
    bucket.maxObjectBytes = 65_536;
    await fill(1, 1);
    const store = await open({ purge: true });
    await finish(clock, store.restore(encodeSnapshot(entriesOf(6, 20_000))));
    await finish(clock, store.close());
    await using reader = await bucket.open();
    expect([reader.resourceCount(), bucket.keys(/commit/)]).toEqual([6, []]);
  });
});

describe("at 100 kB a second", () => {
  let link: SlowLink;
  beforeEach(() => void (link = new SlowLink(clock)));

  function open(options: Partial<ObjectStoreOptions> = {}) {
    const objects = link.to(bucket.client());
    return finish(clock, createObjectStoreBackend(objects, { name: "test", clock, ...options }));
  }

  test("a large last commit times out once, and blocks neither reads nor writes", async () => {
    await fill(1, 900_000);
    const store = await open();
    bucket.requests.length = 0;
    await clock.move(60_000);
    expect(await finish(clock, namesIn(store))).toEqual(["n0"]);
    expect(bucket.requests.filter(({ method }) => method === "get")).toEqual([]);
    await finish(clock, store.apply("native", body("a")));
    expect(link.aborted).toBe(1);
  });

  test("reads go on while a large commit is verified", async () => {
    const store = await open();
    await finish(clock, store.restore(encodeSnapshot(entriesOf(3, 1_000_000))));
    await clock.move(15_000);
    expect(await finish(clock, namesIn(store))).toHaveLength(3);
    expect(link.aborted).toBe(0);
  });

  test("commits that time out together are read one at a time", async () => {
    await fill(18, 500_000);
    expect((await open()).resourceCount()).toBe(18);
  });

  test("a stream of small commits does not crowd out a large one", async () => {
    await fill(1, 3_000_000);
    await fill(200, 40_000);
    for (const key of bucket.keys(/checkpoint|part/)) bucket.objects.delete(key);
    expect((await open()).resourceCount()).toBe(200);
  });

  test("a restore in several parts is written and read", async () => {
    const store = await open();
    await finish(clock, store.restore(encodeSnapshot(entriesOf(12, 1_000_000))));
    expect((await open()).resourceCount()).toBe(12);
  });

  test("a poll may wait behind an upload on the same connection", async () => {
    let uploaded = Promise.resolve();
    const network: Network = async ({ method, key }, send) => {
      if (method === "create" && key.endsWith("commit")) uploaded = sleep(9_000);
      await uploaded;
      return send();
    };
    const store = await bucket.open(network, { clock, pollMs: 1_000 });
    bucket.requests.length = 0;
    const write = store.apply("native", body("a", "x".repeat(900_000)));
    await clock.move(8_000);
    expect(bucket.requests.map(({ method }) => method)).toEqual(["create", "list"]);
    await finish(clock, write);
  });
});

const fail = () => Promise.reject(new Error("503"));
const hang = () => new Promise<never>(() => {});

// A part has no guard whose check could show that reads still work.
test.for([
  { object: "commit", fault: "fails", answer: fail, feedTimeoutMs: 1 },
  { object: "commit", fault: "hangs", answer: hang, feedTimeoutMs: 1 },
  { object: "part", fault: "fails", answer: fail, feedTimeoutMs: 2_500 },
  { object: "part", fault: "hangs", answer: hang, feedTimeoutMs: 2_500 },
])("reads go on while a $object always $fault", async ({ object, answer, feedTimeoutMs }) => {
  bucket.maxObjectBytes = 65_536;
  const pattern = object === "part" ? /part.*-0$/ : /commit/;
  const network: Network = async ({ method, key }, send) =>
    method === "create" && pattern.test(key) ? answer() : send();
  const store = await bucket.open(network, { clock, feedTimeoutMs });
  let isDone = false;
  const write = failure(store.restore(largeSnapshot)).finally(() => (isDone = true));
  const read = async () => {
    while (!isDone) await Promise.all([namesIn(store), sleep(200)]);
  };
  await finish(clock, read());
  expect((await write).retryable).toBe(true);
});

test("on a server that falls silent, queued calls give up with the first", async () => {
  const store = await bucket.open(
    async ({ method, key }, send) =>
      method === "get" && key.endsWith("commit") ? new Promise(() => {}) : send(),
    { clock },
  );
  await fill(16, 1);
  bucket.requests.length = 0;
  await Promise.all([failure(namesIn(store)), clock.move(99_000)]);
  expect(bucket.requests.filter(({ method }) => method === "get")).toHaveLength(2 * 16 + 1);
});

test("after a short outage of a distant server, a read catches up within its time limit", async () => {
  let refusals = 0;
  const network: Network = async ({ method }, send) => {
    await sleep(600);
    return method === "get" && refusals-- > 0 ? fail() : send();
  };
  const store = await finish(clock, bucket.open(network, { clock, pollMs: Infinity }));
  await fill(16, 1);
  refusals = 2 * 16;
  expect(await finish(clock, namesIn(store))).toHaveLength(16);
});
