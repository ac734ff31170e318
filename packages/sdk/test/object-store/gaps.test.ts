/** A log that has lost objects: no write fills a gap, and no reader passes one in silence. */

import { once } from "node:events";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import * as fc from "fast-check";
import { assert, expect, onTestFinished, test } from "vitest";
import { body, failure, settle } from "../backend/support.ts";
import { namesIn } from "./history.ts";
import { type Network, SimulatedBucket } from "./simulated-bucket.ts";

const commitKey = (position: number) => `${`${position}`.padStart(16, "0")}.commit`;
const positionOf = (key: string) => Number(key.slice(0, 16));

const namesUpTo = (count: number) =>
  Array.from({ length: count }, (_, index) => `n${`${index + 1}`.padStart(2, "0")}`);

/** Makes one commit for each name. The handle that it returns has seen only the first `seen`. */
async function fill(bucket: SimulatedBucket, count: number, seen: number, network?: Network) {
  await using writer = await bucket.open();
  const write = async (names: readonly string[]) => {
    for (const name of names) {
      await writer.apply("native", body(name, "x".repeat(550)));
      await settle();
    }
  };
  await write(namesUpTo(seen));
  const stale = await bucket.open(network);
  await write(namesUpTo(count).slice(seen));
  return stale;
}

test.for([{ lost: [5] }, { lost: [2, 3, 4, 5] }])(
  "the error names the lost commits $lost",
  async ({ lost }) => {
    const bucket = new SimulatedBucket();
    await (await fill(bucket, 6, 6)).close();
    for (const position of lost) bucket.objects.delete(commitKey(position));
    const { code, reason } = await failure(bucket.open());
    expect(code).toBe("corrupt");
    expect(reason).toContain(commitKey(lost[0] ?? 0));
    expect(reason).toMatch(/0005.commit (is|are) missing, although 0+6.commit/);
  },
);

test.for([false, true])(
  "a writer that has not seen a lost commit leaves the gap; its reply is lost: %s",
  async (losesReply) => {
    const bucket = new SimulatedBucket();
    await using stale = await fill(bucket, 6, 4, async ({ key, method }, send) => {
      const result = send();
      if (!losesReply || method !== "create" || !key.endsWith(".commit")) return result;
      throw new BackendError("unavailable", "reset", { retryable: false, outcome: "unknown" });
    });
    bucket.objects.delete(commitKey(5));
    const damaged = new Map(bucket.objects);
    expect((await failure(stale.apply("native", body("new")))).code).toBe("corrupt");
    expect(bucket.objects).toEqual(damaged);
  },
);

test("two writers that have not seen a lost commit both leave the gap", async () => {
  const bucket = new SimulatedBucket();
  await using first = await fill(bucket, 4, 4);
  await using second = await bucket.open();
  await using third = await bucket.open();
  for (const name of ["n05", "n06"]) await third.apply("native", body(name));
  bucket.objects.delete(commitKey(5));
  const damaged = new Map(bucket.objects);
  await Promise.all([first, second].map((one, at) => failure(one.apply("native", body(`w${at}`)))));
  expect(bucket.objects).toEqual(damaged);
});

test("a writer that loses its connection in a gap leaves the gap when it is back", async () => {
  const bucket = new SimulatedBucket();
  let isDown: boolean | undefined;
  await using stale = await fill(bucket, 6, 4, async ({ key, method }, send) => {
    if (isDown) throw new BackendError("unavailable", "down", { retryable: false });
    if (method === "create" && key === commitKey(5)) isDown ??= true;
    return send();
  });
  const whole = new Map(bucket.objects);
  bucket.objects.delete(commitKey(5));
  const damaged = new Map(bucket.objects);
  await failure(stale.apply("native", body("first")));

  // Until then, nothing tells its commit from one after a restore.
  const warned = once(process, "warning");
  await using reader = await bucket.open();
  expect((await warned)[0]).toMatchObject({ code: "ENGENHO_STRAY_COMMIT" });
  isDown = false;
  await failure(stale.apply("native", body("second")));
  expect(bucket.objects).toEqual(damaged);

  bucket.objects = whole;
  const warnings: string[] = [];
  const note = ({ message }: Error) => void warnings.push(message);
  process.on("warning", note);
  onTestFinished(() => void process.off("warning", note));
  await failure(reader.apply("native", body("third")));
  await expect.poll(() => namesIn(reader)).toEqual(namesUpTo(6));
  expect(warnings.join()).not.toContain(`${commitKey(6)} is ignored`);
});

test("a writer keeps its commit if another has built on it before the loss", async () => {
  const bucket = new SimulatedBucket();
  let lost: Uint8Array | undefined;
  await using slow = await fill(bucket, 2, 2, async ({ key, method }, send) => {
    const result = send();
    if (method !== "create" || key !== commitKey(3)) return result;
    await using other = await bucket.open();
    await other.apply("native", body("n04"));
    lost = bucket.objects.get(commitKey(2));
    bucket.objects.delete(commitKey(2));
    return result;
  });
  expect((await failure(slow.apply("native", body("n03")))).code).toBe("corrupt");
  bucket.objects.set(commitKey(2), lost as Uint8Array);
  await using fresh = await bucket.open();
  expect(await namesIn(fresh)).toEqual(namesUpTo(4));
});

test("any loss before a surviving commit is reported, until the objects are put back", async () => {
  const seen = { gaps: 0, harmless: 0, withParts: 0, withCheckpoints: 0 };
  const log = fc.record({
    count: fc.oneof(fc.integer({ min: 2, max: 8 }), fc.integer({ min: 48, max: 60 })),
    behind: fc.nat(6),
    // Counted from the end, where losses are hardest to tell from a shorter log.
    losses: fc.uniqueArray(fc.oneof(fc.nat(6), fc.nat(50)), { minLength: 1, maxLength: 8 }),
  });
  const property = fc.property(log, async ({ count, behind, losses }) => {
    const bucket = new SimulatedBucket();
    bucket.maxObjectBytes = 65_536;
    const staleAt = Math.max(0, count - behind);
    await using stale = await fill(bucket, count, staleAt);
    const whole = new Map(bucket.objects);
    const keys = bucket.keys(/^\d/);
    for (const index of losses) bucket.objects.delete(keys.at(-1 - (index % keys.length)) ?? "");
    const damaged = new Map(bucket.objects);
    const last = Math.max(0, ...bucket.keys(/commit|checkpoint/).map(positionOf));
    const start = Math.max(0, ...bucket.keys(/checkpoint/).map(positionOf));
    const lost = keys.filter((key) => !damaged.has(key));
    const gaps = lost
      .filter((key) => key.endsWith("commit"))
      .map(positionOf)
      .filter((position) => position > start && position < last);
    const lacksPart = lost.some((key) => key.includes("part") && positionOf(key) === start);
    if (keys.some((key) => key.includes("part"))) seen.withParts++;
    if (start > 0) seen.withCheckpoints++;

    if (gaps.length > 0 || lacksPart) {
      seen.gaps++;
      assert.equal((await failure(bucket.open())).code, "corrupt");
      // A handle that has read the lost objects does not need them.
      if (gaps.some((position) => position >= staleAt)) {
        for (const name of ["first", "second"]) await failure(stale.apply("native", body(name)));
        await failure(namesIn(stale));
      }
      assert.deepEqual(bucket.objects, damaged);
    } else {
      seen.harmless++;
      await using reader = await bucket.open();
      assert.deepEqual(await namesIn(reader), namesUpTo(last));
    }

    for (const [key, bytes] of whole) if (!bucket.objects.has(key)) bucket.objects.set(key, bytes);
    await using repaired = await bucket.open();
    await repaired.apply("native", body("next"));
    expect(await namesIn(repaired)).toEqual([...namesUpTo(count), "next"]);
    expect(repaired.diagnostics()["warnings"]).toBeUndefined();
    await expect.poll(() => namesIn(stale)).toEqual([...namesUpTo(count), "next"]);
  });
  await fc.assert(property, { numRuns: process.env["SOAK"] === "true" ? 3_000 : 50 });
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(0);
});

test("a clean-up that removes a later commit first is no rollback", async () => {
  const bucket = new SimulatedBucket();
  let other: StoreBackend | undefined;
  await using writer = await fill(bucket, 1, 1, async ({ key, method }, send) => {
    const own = bucket.objects.get(commitKey(2));
    if (method === "get" && key === commitKey(3) && own !== undefined) {
      await other?.close();
      // As if the removal of this commit were still on its way.
      bucket.objects.set(commitKey(2), own);
    }
    const result = send();
    if (method === "create" && key === commitKey(2)) {
      other = await bucket.open(undefined, { purge: true });
      await other.apply("native", body("n03"));
    }
    return result;
  });
  await writer.apply("native", body("n02"));
  expect(await namesIn(writer)).toEqual(namesUpTo(3));
  expect(writer.diagnostics().feed).not.toHaveProperty("rollbacks");
});
