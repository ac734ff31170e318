/** The object-store backend, one situation at a time. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import { createObjectStoreBackend, objectStoreTesting } from "@engenho/sdk/object-store";
import { ManualClock } from "@engenho/testbed";
import { beforeEach, describe, expect, test } from "vitest";
import { eventsOf } from "../backend/changes/support.ts";
import { Gate } from "../backend/map-driver.ts";
import { body, failure, ref, settle } from "../backend/support.ts";
import { commit, namesIn } from "./history.ts";
import { type Network, SimulatedBucket } from "./simulated-bucket.ts";

let bucket: SimulatedBucket;
beforeEach(() => void (bucket = new SimulatedBucket()));

const isCommit = ({ method, key }: { method: string; key: string }): boolean =>
  method === "create" && key.endsWith(".commit");

/** Holds the first commit before or after it has reached the bucket. */
function pausing(when: "before" | "after", gate: Gate): Network {
  return async (request, send) => {
    if (isCommit(request) && when === "before") await gate.passed;
    const result = send();
    if (isCommit(request)) await gate.passed;
    return result;
  };
}

describe("opening", () => {
  test("blames the listing, and not the server, for another store's keys", async () => {
    const unprefixed = { ...bucket.client(), list: async () => ({ keys: ["engenho-format"] }) };
    const error = await failure(createObjectStoreBackend(unprefixed, { name: "test" }));
    expect(error.message).toContain("use the same prefix");
  });

  test("refuses a server that ignores the condition, and leaves nothing behind", async () => {
    const client = bucket.client();
    let closes = 0;
    const careless = {
      ...client,
      create: async (key: string, bytes: Uint8Array) => (bucket.objects.set(key, bytes), true),
      close: () => void closes++,
    };
    const error = await failure(createObjectStoreBackend(careless, { name: "test" }));
    expect([error.code, bucket.keys(), closes]).toEqual(["unsupported", [], 1]);
  });

  test("refuses a create that returns nothing", async () => {
    const client = bucket.client();
    const silent = { ...client, create: async () => undefined as never };
    const error = await failure(createObjectStoreBackend(silent, { name: "test" }));
    expect(error.reason).toMatch(/create must return true, or false/);
  });

  test("does not create a store for a reader", async () => {
    expect((await failure(bucket.open(undefined, { create: false }))).code).toBe("not_found");
    expect(bucket.keys()).toEqual([]);
  });

  test("a read-only handle only lists and gets", async () => {
    await using writer = await bucket.open();
    await writer.apply("native", body("a"));
    bucket.requests.length = 0;
    await using reader = await bucket.open(undefined, { readOnly: true });
    expect(await namesIn(reader)).toEqual(["a"]);
    expect((await failure(reader.delete(ref("a")))).code).toBe("permission_denied");
    expect(new Set(bucket.requests.map(({ method }) => method))).toEqual(new Set(["get", "list"]));
  });

  test("refuses a later layout", async () => {
    bucket.objects.set("engenho-format", Buffer.from("engenho-object-store v2\n"));
    expect(await failure(bucket.open())).toMatchObject({ code: "unsupported" });
  });
});

test("a write costs three requests, a read one, and an idle minute sixty-six", async () => {
  const clock = new ManualClock();
  await using store = await bucket.open(undefined, { clock, pollMs: 1_000 });
  const requestsOf = async (action: Promise<unknown>): Promise<string[]> => {
    bucket.requests.length = 0;
    await action;
    await settle();
    return bucket.requests.map(({ method }) => method);
  };
  await store.apply("native", body("first"));
  expect(await requestsOf(store.apply("native", body("a")))).toEqual(["create", "list", "get"]);
  expect(await requestsOf(store.get(ref("a"), "native"))).toEqual(["list"]);
  await using _ = await store.watch("Job", undefined, "native");
  const idle = await requestsOf(clock.move(60_000));
  expect(idle.sort()).toEqual([...Array(6).fill("get"), ...Array(60).fill("list")]);
});

test("concurrent writes share a commit, and one conflict does not affect the others", async () => {
  await using store = await bucket.open();
  await using other = await bucket.open();
  await other.apply("native", body("n0"));
  const writes = Array.from({ length: 50 }, (_, index) =>
    store.apply("native", body(`n${index}`, "2"), { ifRevision: "absent" }),
  );
  const results = await Promise.allSettled(writes);
  expect(results.map(({ status }) => status)).toEqual(["rejected", ...Array(49).fill("fulfilled")]);
  expect(bucket.keys(/commit/)).toHaveLength(2);
});

test("checkpoints bound the log, and other objects stay", async () => {
  const foreign = ["0000000000000001.txt", "notes", "sub/0000000000000001.commit"];
  for (const key of foreign) bucket.objects.set(key, new Uint8Array(1));
  await using store = await bucket.open();
  await store.apply("native", body("first"));
  await commit(store, 1_100);
  expect(bucket.keys(/^\d+\.checkpoint/).length).toBeLessThanOrEqual(5);
  expect(bucket.keys(/^\d+\.commit/).length).toBeLessThan(2 * 256);
  expect(bucket.keys()).toEqual(expect.arrayContaining(foreign));
  bucket.requests.length = 0;
  await using reopened = await bucket.open();
  expect(bucket.requests.length).toBeLessThan(32 + 6);
  expect(await reopened.get(ref("first"), "native")).toEqual(
    await store.get(ref("first"), "native"),
  );
});

test("a failed clean-up loses nothing, and shows in the diagnostics", async () => {
  await using store = await bucket.open(async (request, send) => {
    if (request.method === "remove") throw new BackendError("permission_denied", "no deletes");
    return send();
  });
  await commit(store, 520);
  expect(store.diagnostics()["checkpointError"]).toMatch(/no deletes/);
  expect(await namesIn(store)).toEqual(["busy"]);
});

describe("a writer that is paused during a clean-up", () => {
  test.each(["before", "after"] as const)("%s its create writes exactly once", async (when) => {
    const gate = new Gate();
    await using paused = await bucket.open(pausing(when, gate), { clock: new ManualClock() });
    await using busy = await bucket.open();
    const write = paused.apply("native", body("late"), { ifRevision: "absent" });
    await settle();
    await commit(busy, 600);
    expect(bucket.keys()).not.toContain("0000000000000001.commit");
    gate.open();

    const { position } = await write.then(() => busy.get(ref("late"), "native"));
    expect(position).toBe(when === "before" ? "601" : "1");
  });

  test("for longer than the log remembers gets an unknown outcome", async () => {
    const gate = new Gate();
    await using paused = await bucket.open(pausing("before", gate), { clock: new ManualClock() });
    await using busy = await bucket.open();
    const write = failure(paused.apply("native", body("late")));
    await settle();
    await commit(busy, 1_300);
    gate.open();
    expect(await write).toMatchObject({ code: "unavailable", outcome: "unknown" });
    expect(await namesIn(busy)).toEqual(["busy"]);
  });

  test("cannot mislead a reader that listed its number before the clean-up", async () => {
    const [creating, reading] = [new Gate(), new Gate()];
    const clock = new ManualClock();
    await using paused = await bucket.open(pausing("before", creating), { clock });
    await using reader = await bucket.open(
      async ({ key }, send) => (key.endsWith(".commit") && (await reading.passed), send()),
      { clock },
    );
    await using busy = await bucket.open();
    const write = failure(paused.apply("native", body("a", "late"), { ifRevision: "absent" }));
    await settle();
    await busy.apply("native", body("a", "first"));
    const read = reader.get(ref("a"), "native");
    await commit(busy, 600);
    creating.open();
    await clock.move(100);
    expect((await write).code).toBe("conflict");
    expect(bucket.keys()).toContain("0000000000000001.commit");
    reading.open();
    expect((await read).body).toEqual(body("a", "first"));
  });
});

test("a create whose replies are all lost is resolved by reading it back", async () => {
  const clock = new ManualClock();
  await using store = await bucket.open(
    async (request, send) => {
      const result = send();
      if (isCommit(request)) throw new Error("connection reset");
      return result;
    },
    { clock },
  );
  const write = store.apply("native", body("a"), { ifRevision: "absent" });
  const [{ operation }] = await Promise.all([write, clock.move(7_000)]);
  expect([operation, bucket.keys(/commit/).length]).toEqual(["created", 1]);
});

test("a request on a dead connection is sent again", async () => {
  const clock = new ManualClock();
  let isDead = false;
  const network: Network = async (_, send) => {
    if (!isDead) return send();
    isDead = false;
    return new Promise(() => {});
  };
  const store = await bucket.open(network, { clock });
  isDead = true;
  const write = store.apply("native", body("a"));
  await clock.move(5_000);
  expect((await write).operation).toBe("created");
  await Promise.all([store.close(), clock.move(2_000)]);
});

describe.each(["commit", "checkpoint", "part"])("a damaged %s", (type) => {
  const damages: Record<string, (key: string, bytes: Uint8Array) => void> = {
    "flipped bit": (_, bytes) => void (bytes[bytes.length - 1] = (bytes.at(-1) ?? 0) ^ 1),
    "cut off": (key, bytes) => void bucket.objects.set(key, bytes.slice(0, -1)),
    empty: (key) => void bucket.objects.set(key, new Uint8Array()),
    "copy of another": (key) =>
      void bucket.objects.set(
        key,
        bucket.objects.get(bucket.keys(/commit/).at(-1) ?? "") as Uint8Array,
      ),
    missing: (key) => void bucket.objects.delete(key),
  };

  test.each(Object.keys(damages))("is reported: %s", async (damage) => {
    bucket.maxObjectBytes = 65_536;
    {
      await using store = await bucket.open();
      for (const name of ["a", "b"]) await store.apply("native", body(name, "x".repeat(20_000)));
      await objectStoreTesting(() => bucket.client()).compact("");
      await commit(store, 3);
    }
    const [key = ""] = bucket.keys(new RegExp(type));
    damages[damage]?.(key, bucket.objects.get(key) as Uint8Array);
    const before = new Map(bucket.objects);

    const error = await failure(bucket.open());
    expect(error.code).toBe("corrupt");
    // Without the checkpoint, the first thing missing is the commit that it had replaced.
    expect(error.reason).toContain(
      type === "checkpoint" && damage === "missing" ? "1.commit" : key,
    );
    expect(bucket.objects).toEqual(before);
  });
});

test("an open handle neither reads nor writes past a missing commit", async () => {
  await using behind = await bucket.open();
  await using store = await bucket.open();
  await commit(store, 4);
  bucket.objects.delete("0000000000000002.commit");
  expect((await failure(namesIn(behind))).code).toBe("corrupt");
  expect((await failure(behind.apply("native", body("a")))).code).toBe("corrupt");
  expect(bucket.keys()).not.toContain("0000000000000002.commit");
});

test("a write that lands in the place of a missing commit is not acknowledged", async () => {
  await using behind = await bucket.open();
  await using store = await bucket.open();
  await commit(store, 3);
  bucket.objects.delete("0000000000000001.commit");
  expect((await failure(behind.apply("native", body("a")))).code).toBe("corrupt");
  expect((await failure(bucket.open())).code).toBe("corrupt");
});

test("a restore that needs several objects is atomic", async () => {
  bucket.maxObjectBytes = 65_536;
  let isBroken = false;
  await using store = await bucket.open(async (request, send) => {
    if (isBroken && request.key.endsWith("-2")) throw new BackendError("no_space", "full");
    return send();
  });
  for (const name of ["a", "b", "c"]) await store.apply("native", body(name, "x".repeat(20_000)));
  const snapshot = await store.snapshot();
  await store.delete(ref("a"));
  await store.apply("native", body("d"));
  for (const name of ["b", "c"]) await store.apply("native", body(name, "changed"));
  isBroken = true;
  expect(await failure(store.restore(snapshot))).toMatchObject({
    code: "no_space",
    outcome: "none",
  });
  await using other = await bucket.open();
  expect(await namesIn(other)).toEqual(["b", "c", "d"]);
  isBroken = false;
  await store.restore(snapshot);
  expect(await other.snapshot()).toEqual(snapshot);
});

describe("after the bucket is restored from a backup", () => {
  async function rollBack(store: StoreBackend): Promise<void> {
    await store.apply("native", body("kept"));
    const backup = new Map(bucket.objects);
    await store.apply("native", body("lost"));
    await commit(store, 2);
    bucket.objects = backup;
  }

  test("a handle reloads, even if the log has grown past its position", async () => {
    await using store = await bucket.open();
    await rollBack(store);
    await using other = await bucket.open();
    await commit(other, 5);
    expect((await failure(namesIn(store))).code).toBe("unavailable");
    await settle();
    const next = await eventsOf(store);
    expect([await next(), await next()]).toMatchObject([
      { resource: { ref: ref("busy") } },
      { resource: { ref: ref("kept") } },
    ]);
    expect(await namesIn(store)).toEqual(["busy", "kept"]);
  });

  test("a write leaves no gap in the log", async () => {
    await using store = await bucket.open();
    await rollBack(store);
    expect((await failure(store.apply("native", body("new")))).code).toBe("unavailable");
    await settle();
    await store.apply("native", body("new"));
    await using other = await bucket.open();
    expect(await namesIn(other)).toEqual(["kept", "new"]);
  });
});

describe("taking turns", () => {
  const delayed = (clock: ManualClock, ms: number): Network => {
    const wait = (): Promise<void> => new Promise((resolve) => void clock.setTimeout(resolve, ms));
    return async (_, send) => {
      await wait();
      const result = send();
      await wait();
      return result;
    };
  };

  test("a distant writer commits although a nearby one never pauses", async () => {
    const clock = new ManualClock();
    const opening = Promise.all([2, 20].map((ms) => bucket.open(delayed(clock, ms), { clock })));
    await clock.move(1_000);
    const [near, far] = (await opening) as [StoreBackend, StoreBackend];
    let isDone = false;
    const busy = (async () => {
      for (let index = 0; !isDone; index++) await near.apply("native", body("busy", `${index}`));
    })();
    const write = far.apply("native", body("far")).then(() => void (isDone = true));
    await clock.move(2_000);
    expect(isDone).toBe(true);
    await Promise.all([busy, write, near.close(), far.close(), clock.move(1_000)]);
    expect(bucket.keys(/waiting/)).toEqual([]);
  });

  test("a writer that crashed while it was waiting delays the others once", async () => {
    const clock = new ManualClock();
    bucket.objects.set("waiting-0000000000000000-0123456789abcdef-500", new Uint8Array(1));
    await using store = await bucket.open(undefined, { clock });
    const write = store.apply("native", body("a"));
    await clock.move(400);
    expect(bucket.keys(/commit/)).toEqual([]);
    await clock.move(300);
    await write;
    expect(bucket.keys(/waiting/)).toEqual([]);
  });
});
