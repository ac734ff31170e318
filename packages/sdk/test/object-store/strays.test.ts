/** The bucket is put back to an earlier state while writers are running. */

import { BackendError, type StoreBackend } from "@engenho/sdk";
import fc from "fast-check";
import { assert, expect, test } from "vitest";
import { body, failure, settle } from "../backend/support.ts";
import { type Network, SimulatedBucket } from "./simulated-bucket.ts";

async function namesIn(store: StoreBackend): Promise<string[]> {
  return (await store.list("Job", undefined, "native")).items.map((item) => item.ref.name);
}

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

test("with busy writers, the store is corrupt or has every write since the restore", async () => {
  let opened = 0;
  const delays = fc.array(fc.nat(4), { minLength: 31, maxLength: 31 });
  const property = fc.asyncProperty(delays, fc.nat(10), fc.nat(20), async (turns, at, later) => {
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
