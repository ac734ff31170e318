/** An object store over time: its growth, its clean-up, and servers that push back. */

import { BackendError, encodeSnapshot } from "@engenho/sdk";
import { Monitor } from "@engenho/sdk/internal";
import { ManualClock } from "@engenho/testbed";
import { beforeEach, describe, expect, test } from "vitest";
import { body, failure, ref } from "../backend/support.ts";
import { commit, namesIn } from "./history.ts";
import { type Network, SimulatedBucket } from "./simulated-bucket.ts";

let bucket: SimulatedBucket;
let clock: ManualClock;
beforeEach(() => {
  bucket = new SimulatedBucket();
  clock = new ManualClock();
});

const hourMs = 3_600_000;

function snapshotOf(count: number, textOf: (index: number) => string): Uint8Array {
  const names = Array.from({ length: count }, (_, index) => `n${index}`);
  return encodeSnapshot(
    names.map((name, index) => ({ ref: ref(name), envelope: body(name, textOf(index)) })),
  );
}

const withoutDeletes: Network = async ({ method }, send) => {
  if (method === "remove") throw new BackendError("permission_denied", "no deletes");
  return send();
};

describe("what an open downloads", () => {
  /** Opens the store as a command does, and returns how many bytes that took. */
  async function replaceWith(snapshot: Uint8Array): Promise<number> {
    let bytes = 0;
    await using store = await bucket.open(async (_, send) => {
      const result = send();
      if (result instanceof Uint8Array) bytes += result.length;
      return result;
    });
    const downloaded = bytes;
    await store.restore(snapshot);
    expect(Buffer.compare(await store.snapshot(), snapshot)).toBe(0);
    return downloaded;
  }

  test.for([
    [1, 7e6],
    [100, 11e6],
  ] as const)("is bounded over 31 replacements of %i percent of 5 MB", async ([changed, limit]) => {
    for (let night = 0; night < 32; night++) {
      const snapshot = snapshotOf(100, (index) => `${index < changed ? night : 0}`.padEnd(50_000));
      expect(await replaceWith(snapshot)).toBeLessThan(limit);
    }
  });

  test("shrinks with the store", async () => {
    await replaceWith(snapshotOf(100, () => "x".repeat(100_000)));
    await replaceWith(snapshotOf(1, () => "x"));
    expect(await replaceWith(snapshotOf(1, () => "x"))).toBeLessThan(10_000);
  });
});

test("three seconds of throttling delay a write, with pauses that differ", async () => {
  let until = 0;
  const refusedAt: number[] = [];
  const throttled: Network = async (_, send) => {
    if (clock.now() >= until) return send();
    refusedAt.push(until - clock.now());
    throw new Error("SlowDown");
  };
  await using store = await bucket.open(throttled, { clock });
  const rounds: number[][] = [];
  for (const name of ["a", "b"]) {
    until = clock.now() + 3_000;
    await Promise.all([store.apply("native", body(name)), clock.move(7_000)]);
    rounds.push(refusedAt.splice(0));
  }
  expect(rounds[0]?.length).toBeLessThan(10);
  expect(rounds[0]).not.toEqual(rounds[1]);
});

test("a store is created on a server that allows one write a second to a key", async () => {
  const writtenAt = new Map<string, number>();
  const limited: Network = async ({ method, key }, send) => {
    if (method !== "create") return send();
    if (clock.now() - (writtenAt.get(key) ?? -Infinity) < 1_000) throw new Error("429");
    writtenAt.set(key, clock.now());
    return send();
  };
  const [store] = await Promise.all([bucket.open(limited, { clock }), clock.move(4_000)]);
  expect((await store.apply("native", body("a"))).operation).toBe("created");
  await store.close();
});

test("by default an idle handle polls six times a minute, until it sees a write", async () => {
  await using store = await bucket.open(undefined, { clock, pollMs: undefined });
  await using other = await bucket.open();
  await clock.move(70_000);
  bucket.requests.length = 0;
  await clock.move(60_000);
  expect(bucket.requests.filter(({ method }) => method === "list")).toHaveLength(6);
  await other.apply("native", body("a"));
  await clock.move(10_000);
  await other.apply("native", body("b"));
  await clock.move(1_000);
  expect(store.resourceCount()).toBe(2);
});

test("a failing clean-up shows in a server's log and to new readers, until one succeeds", async () => {
  const problemsAtOpen = async (): Promise<unknown> => {
    await using reader = await bucket.open(undefined, { readOnly: true });
    return reader.diagnostics()["problems"];
  };
  await using store = await bucket.open(withoutDeletes, { clock, pollMs: 60_000 });
  const lines: string[] = [];
  const monitor = new Monitor(store, { log: (line) => void lines.push(line) }, clock);
  await commit(store, 800);
  await clock.move(3_000);
  monitor.close();
  expect(lines).toEqual([expect.stringContaining("no deletes")]);
  expect((await monitor.answer("/metrics"))?.body).toContain("engenho_store_problems 1");
  expect(await problemsAtOpen()).toHaveLength(1);

  await using allowed = await bucket.open();
  await commit(allowed, 256);
  await clock.move(400_000);
  expect(store.diagnostics()["problems"]).toBeUndefined();
  expect([allowed.diagnostics()["problems"], await problemsAtOpen()]).toEqual([
    undefined,
    undefined,
  ]);
});

test("a request for a turn from long ago delays no writer, and is cleaned up", async () => {
  await using store = await bucket.open();
  await commit(store, 1_030);
  bucket.objects.set("waiting-0000000000000001-0123456789abcdef-500", new Uint8Array(1));
  await using late = await bucket.open(undefined, { clock });
  const write = late.apply("native", body("a"));
  await clock.move(100);
  const commits = bucket.keys(/1031.commit/);
  await Promise.all([write, clock.move(1_000)]);
  expect(commits).toHaveLength(1);
  await commit(late, 256);
  expect(bucket.keys(/waiting/)).toEqual([]);
});

describe("deleted data leaves the bucket", () => {
  const hasSecret = (): boolean =>
    [...bucket.objects.values()].some((bytes) => Buffer.from(bytes).includes("hunter2"));

  test("within a day under an open handle, but not under a reader", async () => {
    const store = await bucket.open(undefined, { clock });
    await store.apply("native", body("kept"));
    for (const hours of [0, 1, 13, 30]) {
      await store.apply("native", body("secret", "hunter2"));
      await clock.move(hours * hourMs);
      await store.delete(ref("secret"));
      expect(hasSecret()).toBe(true);
      await clock.move(24 * hourMs);
      expect(hasSecret()).toBe(false);
    }
    await store.apply("native", body("last"));
    await store.close();
    const before = bucket.keys();
    await using reader = await bucket.open(undefined, { clock, readOnly: true });
    await clock.move(48 * hourMs);
    expect([await namesIn(reader), bucket.keys()]).toEqual([["kept", "last"], before]);
  });

  test("before a handle with the option purge has closed", async () => {
    await using other = await bucket.open();
    await other.apply("native", body("kept"));
    await other.apply("native", body("secret", "hunter2"));
    const store = await bucket.open(undefined, { purge: true });
    await store.delete(ref("secret"));
    await store.close();
    expect([hasSecret(), await namesIn(other)]).toEqual([false, ["kept"]]);
  });

  test("or else that close fails", async () => {
    const store = await bucket.open(withoutDeletes, { purge: true });
    await store.apply("native", body("a"));
    expect((await failure(store.close())).code).toBe("permission_denied");
  });
});

describe("a create that returns false", () => {
  const refusing =
    (pattern: RegExp, effect: "stored" | "dropped"): Network =>
    async ({ method, key }, send) => {
      if (method !== "create" || !pattern.test(key)) return send();
      if (effect === "stored") send();
      return false as never;
    };

  test.for(["stored", "dropped"] as const)(
    "is read back for a part that was %s",
    async (effect) => {
      bucket.maxObjectBytes = 65_536;
      await using store = await bucket.open(refusing(/part-.*-1$/, effect));
      const outcome = await store.restore(snapshotOf(3, () => "x".repeat(20_000))).then(
        () => "done",
        (error: BackendError) => error.outcome,
      );
      await using other = await bucket.open();
      expect([outcome, other.resourceCount()]).toEqual(
        effect === "stored" ? ["done", 3] : ["none", 0],
      );
    },
  );

  test("for a checkpoint that was dropped allows no clean-up", async () => {
    await using store = await bucket.open(refusing(/checkpoint/, "dropped"), { clock });
    await store.apply("native", body("a"));
    await clock.move(24 * hourMs);
    await using other = await bucket.open();
    expect(await namesIn(other)).toEqual(["a"]);
    expect(store.diagnostics()["problems"]).toHaveLength(1);
  });
});

describe("a create that hides an error and returns true", () => {
  const hiding =
    (pattern: RegExp): Network =>
    async ({ method, key }, send) =>
      method === "create" && pattern.test(key) ? (true as never) : send();
  const reason = expect.stringContaining("create returned true");

  test.for([/commit/, /part-.*-1$/])("fails the write, for %s", async (pattern) => {
    bucket.maxObjectBytes = 65_536;
    await using store = await bucket.open(hiding(pattern));
    const error = await failure(store.restore(snapshotOf(3, () => "x".repeat(20_000))));
    expect(error).toMatchObject({ code: "unavailable", reason });
    await using other = await bucket.open();
    expect([await namesIn(store), await namesIn(other)]).toEqual([[], []]);
  });

  test.for([/checkpoint/, /part-.*-1$/])("allows no clean-up, for %s", async (pattern) => {
    bucket.maxObjectBytes = 65_536;
    const store = await bucket.open(hiding(pattern), { purge: true });
    for (const name of ["a", "b"]) await store.apply("native", body(name, "x".repeat(20_000)));
    expect(await failure(store.close())).toMatchObject({ reason });
    await using other = await bucket.open();
    expect(await namesIn(other)).toEqual(["a", "b"]);
  });
});

describe("a store that is emptied, and filled again to the same position", () => {
  async function refill(): Promise<void> {
    await using other = await bucket.open();
    await other.apply("native", body("new"));
  }

  test("is loaded again by a handle that saw it empty", async () => {
    await using store = await bucket.open(undefined, { clock, pollMs: 1_000 });
    await store.apply("native", body("old"));
    bucket.objects.clear();
    await clock.move(2_000);
    await refill();
    await clock.move(10_000);
    expect(await namesIn(store)).toEqual(["new"]);
  });

  test("is loaded again by a handle that only polls", async () => {
    await using store = await bucket.open(undefined, { clock, pollMs: 1_000 });
    await store.apply("native", body("old"));
    bucket.objects.clear();
    await refill();
    await clock.move(12_000);
    expect(await namesIn(store)).toEqual(["new"]);
  });

  test("survives a write right after an outage", async () => {
    let isDown = false;
    await using store = await bucket.open(
      async (_, send) => {
        if (isDown) throw new BackendError("unavailable", "failing over", { retryable: false });
        return send();
      },
      { clock },
    );
    await store.apply("native", body("old"));
    isDown = true;
    await failure(namesIn(store));
    bucket.objects.clear();
    await refill();
    isDown = false;
    await Promise.allSettled([store.apply("native", body("late")), clock.move(1_000)]);
    await using other = await bucket.open();
    expect(await namesIn(other)).toContain("new");
  });

  test.for(["write", "purge"])("survives the next %s of a handle that did not", async (step) => {
    await using store = await bucket.open(undefined, { clock });
    await store.apply("native", body("old"));
    bucket.objects.clear();
    await refill();
    await clock.move(step === "write" ? 60_000 : 24 * hourMs);
    if (step === "write") await failure(store.apply("native", body("late")));
    await clock.move(10_000);
    await using other = await bucket.open();
    expect([await namesIn(store), await namesIn(other)]).toEqual([["new"], ["new"]]);
  });
});
