/** The bucket is put back to an earlier state while writers are running. */

import { BackendError } from "@engenho/sdk";
import * as fc from "fast-check";
import { assert, expect, test } from "vitest";
import { body, failure, settle } from "../backend/support.ts";
import { namesIn } from "./history.ts";
import { type Network, SimulatedBucket } from "./simulated-bucket.ts";

const cases = [1, 2, 3].flatMap((lost) =>
  [0, 1, 2, 3].flatMap((refilled) => [false, true].map((dies) => ({ lost, refilled, dies }))),
);

test.for(cases)(
  "a write after $lost lost and $refilled new commits loses nothing; its writer dies: $dies",
  async ({ lost, refilled, dies }) => {
    const bucket = new SimulatedBucket();
    let isDying = false;
    await using stale = await bucket.open(async ({ method }, send) => {
      if (!isDying) return send();
      if (method === "create") send();
      throw new BackendError("unavailable", "killed", { retryable: false, outcome: "unknown" });
    });
    await stale.apply("native", body("kept"));
    const backup = new Map(bucket.objects);
    for (let index = 0; index < lost; index++) await stale.apply("native", body(`lost${index}`));
    await using follower = await bucket.open();
    bucket.objects = backup;
    await using other = await bucket.open();
    const names = ["kept"];
    const write = async () => {
      names.push(`n${names.length}`);
      await other.apply("native", body(names.at(-1) ?? ""));
    };
    while (names.length <= refilled) await write();

    isDying = dies;
    expect((await failure(stale.apply("native", body("stray")))).code).toBe("unavailable");
    if (dies && refilled < lost) {
      const stray = bucket.keys(/commit/).at(-1) ?? "";
      assert.include((await failure(bucket.open())).reason, `${stray} is stray: move it out`);
      bucket.objects.delete(stray);
    }
    expect((await failure(follower.apply("native", body("second")))).code).toBe("unavailable");
    while (names.length < 8) {
      await using fresh = await bucket.open();
      expect([await namesIn(fresh), await namesIn(other)]).toEqual([names, names]);
      await write();
    }
    expect("warnings" in other.diagnostics()).toBe(refilled === lost);
  },
);

test("a write to a store that has been emptied leaves nothing behind", async () => {
  const bucket = new SimulatedBucket();
  await using stale = await bucket.open();
  const backup = new Map(bucket.objects);
  await stale.apply("native", body("lost"));
  bucket.objects = backup;
  await failure(stale.apply("native", body("stray")));
  expect(bucket.keys(/commit/)).toEqual([]);
});

// No call fails here, as with a client that resends by itself. random.test.ts has the other case.
test("with busy writers, the store is corrupt or has every write since the restore", async () => {
  let opened = 0;
  const delays = fc.array(fc.nat(4), { minLength: 31, maxLength: 31 });
  const property = fc.property(delays, fc.nat(10), fc.nat(20), async (turns, at, later) => {
    const bucket = new SimulatedBucket();
    let count = -Infinity;
    let backup = bucket.objects;
    const network: Network = async (_, send) => {
      for (let turn = turns[bucket.requests.length % 31] ?? 0; turn > 0; turn--)
        await new Promise((resolve) => setImmediate(resolve));
      if (++count === at) backup = new Map(bucket.objects);
      if (count === at + later) bucket.objects = backup;
      return send();
    };
    await using first = await bucket.open(network);
    await first.apply("native", body("kept"));
    await using second = await bucket.open(network);
    const kept = ["kept"];
    count = -1;
    const writing = [first, second].map(async (store, writer) => {
      for (let index = 0; index < 6; index++) {
        const [name, isAfter] = [`w${writer}-${index}`, count >= at + later];
        const [result] = await Promise.allSettled([store.apply("native", body(name))]);
        // There is a gap before a stray commit, until its writer has removed it.
        if (result.status === "rejected" && !/^(unavailable|corrupt)$/.test(result.reason.code))
          throw result.reason;
        if (result.status === "fulfilled" && isAfter) kept.push(name);
        await settle();
      }
    });
    await Promise.all(writing);
    await using fresh = await bucket.open().catch((error) => {
      assert.equal(error.code, "corrupt");
      return undefined;
    });
    if (fresh === undefined) return;
    expect(await namesIn(fresh)).toEqual(expect.arrayContaining(kept));
    opened++;
  });
  await fc.assert(property, { numRuns: 60 });
  expect(opened).toBeGreaterThan(40);
});

test("acknowledged commits after a replaced one are corrupt, and not passed as strays", async () => {
  const bucket = new SimulatedBucket();
  const write = async (...names: string[]) => {
    await using store = await bucket.open();
    for (const name of names) await store.apply("native", body(name));
  };
  await write("a");
  const backup = new Map(bucket.objects);
  await write("other");
  const key = bucket.keys(/commit/).at(-1) ?? "";
  const ofOtherHistory = bucket.objects.get(key);
  assert(ofOtherHistory);
  bucket.objects = backup;
  await write("b", "c", "d");
  const whole = new Map(bucket.objects);

  const mixed = new Map(bucket.objects.set(key, ofOtherHistory));
  expect(await failure(bucket.open())).toMatchObject({
    code: "corrupt",
    reason: expect.stringContaining(`put back the right ${key}`),
  });
  expect(bucket.objects).toEqual(mixed);

  bucket.objects = whole;
  await using repaired = await bucket.open();
  expect(await namesIn(repaired)).toEqual(["a", "b", "c", "d"]);
});

test.for(["clean-up", "purge"])(
  "a %s does not write a checkpoint of commits that the bucket has lost",
  async (task) => {
    const bucket = new SimulatedBucket();
    let backup = bucket.objects;
    const network: Network = async ({ method, key }, send) => {
      // Both start by listing all objects.
      if (method === "list" && key === "") bucket.objects = backup;
      return send();
    };
    const store = await bucket.open(network, { purge: task === "purge" });
    await store.apply("native", body("kept"));
    backup = new Map(bucket.objects);
    const writes = task === "purge" ? 1 : 500;
    for (let index = 0; index < writes && bucket.objects !== backup; index++) {
      await store.apply("native", body("lost", `${index}`));
      await settle();
    }
    await store.close();
    expect(bucket.objects).toBe(backup);
    await using reopened = await bucket.open();
    expect(await namesIn(reopened)).toEqual(["kept"]);
  },
);
