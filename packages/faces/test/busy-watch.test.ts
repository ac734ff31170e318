/** Watches of a store whose writers never stop. Speed is counted in events, not in time. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { referenceKey, type StoreBackend, type WatchEvent } from "@engenho/sdk";
import * as fc from "fast-check";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { Federation, mix } from "../src/index.ts";
import { manifest, memory, upToBookmark } from "./support.ts";

const isSoak = process.env["SOAK"] === "true";
const numRuns = isSoak ? 100 : 8;
const firstSeed = Number(process.env["SEED"]);
const seeds = Array.from({ length: isSoak ? 9 : 1 }, (_, index) => firstSeed + index);

const namespaces = ["a", "b", "c"];

/**
 * A replay pauses whenever it has run for a few milliseconds, and a paused watch sees no stalled
 * reader. On a stopped clock it never pauses, so all pending work ends within the current turn.
 */
function stopClock(): void {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
}

async function part(): Promise<StoreBackend> {
  const store = await memory("part");
  onTestFinished(() => store.close());
  return store;
}

const stores: Record<string, () => Promise<StoreBackend | Federation>> = {
  memory: part,
  "a mix by kind": async () =>
    mix({ routes: [{ kinds: ["Pod"], backend: await part() }], otherwise: await part() }),
  "a mix by namespace": async () =>
    mix({
      routes: [
        { namespaces: ["a"], backend: await part() },
        { namespaces: ["b"], backend: await part() },
      ],
      otherwise: await part(),
    }),
  "a federation": async () =>
    new Federation({
      members: [await part(), await part(), await part()],
      routing: { policy: "namespace", map: { a: 0, b: 1, c: 2 } },
    }),
};

describe.each(Object.entries(stores))("%s", (_, open) => {
  /** @param sizes The number of Pods in each namespace. */
  async function watchPods(sizes: readonly number[], bufferLimit: number) {
    const store = await open();
    for (const [index, size] of sizes.entries())
      for (let i = 0; i < size; i++)
        await store.apply("json", manifest("Pod", `p${i}`, namespaces[index]));
    const watch = await store.watch("Pod", undefined, "json", { bufferLimit });
    const events: AsyncIterator<WatchEvent, undefined> = watch[Symbol.asyncIterator]();
    let writes = 0;
    /** Makes `count` changes, in these namespaces in turn. */
    async function write(count: number, busy: readonly string[] = namespaces): Promise<void> {
      for (let i = 0; i < count; i++) {
        const namespace = busy[++writes % busy.length] as string;
        const name = `p${writes % 7}`;
        const ref = { kind: "Pod", namespace, name };
        const old = await store.get(ref, "json").catch(() => undefined);
        if (old !== undefined && writes % 5 === 0) await store.delete(ref);
        else await store.apply("json", manifest("Pod", name, namespace, writes));
      }
    }
    return { store, events, write };
  }

  test.each(seeds)(
    "a reader twice as fast as the writer gets everything (seed %i)",
    async (seed) => {
      const runs = fc.record({
        sizes: fc.array(fc.nat(150), { minLength: 3, maxLength: 3 }),
        bufferLimit: fc.integer({ min: 8, max: 32 }),
        busy: fc.subarray(namespaces, { minLength: 1 }),
        burst: fc.integer({ min: 1, max: 8 }),
      });
      const property = fc.property(runs, async ({ sizes, bufferLimit, busy, burst }) => {
        const { store, events, write } = await watchPods(sizes, bufferLimit);
        const size = sizes.reduce((sum, one) => sum + one);
        const copy = new Map<string, string>();
        // The writer goes on until the reader has caught up with it.
        for (let read = 1, due = size + 1; read <= due; read++) {
          const event = (await events.next()).value as WatchEvent;
          expect(event.type).not.toBe("reset");
          expect(event.type === "bookmark").toBe(read === size + 1);
          if (event.type === "deleted") copy.delete(referenceKey(event.resource.ref));
          else if ("resource" in event)
            copy.set(referenceKey(event.resource.ref), event.resource.revision);
          if (read % (2 * burst) !== 0) continue;
          await write(burst, busy);
          due += burst;
        }
        const list = await store.list("Pod", undefined, "json");
        const items = "items" in list ? list.items : list;
        expect(copy).toEqual(new Map(items.map((one) => [referenceKey(one.ref), one.revision])));
      });
      await fc.assert(property, { seed, numRuns, endOnFailure: true });
    },
  );

  test.each([
    { when: "before the state", reads: 0 },
    { when: "within the state", reads: 50 },
    { when: "after the state", reads: 91 },
  ])("a reader that stalls $when is reset", async ({ reads }) => {
    stopClock();
    const { events, write } = await watchPods([30, 30, 30], 4);
    for (let i = 0; i < reads; i++) await events.next();
    await nextTurn();
    await write(9, ["a"]);
    // A joined watch may have read one event ahead, and asks its parts only now.
    const first = await events.next();
    await nextTurn();
    const second = await events.next();
    expect([first.value?.type, second.value?.type]).toContain("reset");
  });

  test("after a small state, the limit holds exactly for all namespaces together", async () => {
    stopClock();
    const { events, write } = await watchPods([1, 1, 1], 4);
    await upToBookmark(events);
    await nextTurn();
    await write(5);
    await nextTurn();
    expect((await events.next()).value?.type).toBe("reset");
  });

  test("a reader that keeps up with each namespace, but not with all, is reset", async () => {
    stopClock();
    const { events, write } = await watchPods([10, 10, 10], 4);
    await upToBookmark(events);
    const types: unknown[] = [];
    for (let i = 0; i < 30; i++) {
      await write(3);
      types.push((await events.next()).value?.type);
      await nextTurn();
    }
    expect(types).toContain("reset");
  });

  test("more pending calls of next than bufferLimit are all answered", async () => {
    const { events } = await watchPods([10, 10, 10], 1);
    const steps = await Promise.all(Array.from({ length: 31 }, () => events.next()));
    expect(steps.at(-1)?.value?.type).toBe("bookmark");
  });
});
