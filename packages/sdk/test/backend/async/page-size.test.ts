/** Pages follow the speed of their link. */

import { PageSize } from "@engenho/sdk/internal";
import { expect, test } from "vitest";

const maxBytes = 2 * 1024 * 1024;
const itemBytes = 1_000;
const timeoutMs = 5_000;

/** Returns a function that reads 20 pages at some speed, and returns how each has ended. */
function pagesOverLink(): (bytesPerMs: number) => Promise<(number | "timeout")[]> {
  let now = 0;
  const pageSize = new PageSize(maxBytes, { now: () => now });
  return async (bytesPerMs) => {
    async function read(): Promise<number> {
      const bytes = Math.max(itemBytes, pageSize.bytes);
      const ms = 100 + bytes / bytesPerMs;
      now += ms;
      if (ms > timeoutMs) throw new Error("timeout");
      return bytes;
    }
    const results: (number | "timeout")[] = [];
    while (results.length < 20)
      results.push(await pageSize.measure(read, Number).catch(() => "timeout" as const));
    return results;
  };
}

test("on a fast link, the fourth page has the full size", async () => {
  expect((await pagesOverLink()(100_000)).indexOf(maxBytes)).toBe(3);
});

test("on a slow link, pages grow and none times out", async () => {
  const results = await pagesOverLink()(100);
  expect(results).not.toContain("timeout");
  expect(results.at(-1)).toBeGreaterThan(200_000);
});

test.for([100, 1])("a link that drops to %i kB/s costs one timeout, and recovers", async (rate) => {
  const readAt = pagesOverLink();
  await readAt(100_000);
  expect((await readAt(rate)).lastIndexOf("timeout")).toBe(0);
  expect((await readAt(100_000)).at(-1)).toBe(maxBytes);
});

test("a reply that has waited behind a page does not count as latency", async () => {
  let now = 0;
  const pageSize = new PageSize(maxBytes, { now: () => now });
  const { bytes } = pageSize;
  async function read(): Promise<number> {
    await Promise.resolve();
    now += 2_500;
    return bytes;
  }
  const page = pageSize.measure(read, Number);
  await pageSize.measureLatency(() => page);
  await pageSize.measure(read, Number);
  expect(pageSize.bytes).toBe(bytes);
});

test.for([
  { after: "a reset connection", failureMs: 10, sinceMs: 0, sizes: [maxBytes, maxBytes] },
  { after: "a recent timeout", failureMs: timeoutMs, sinceMs: 0, sizes: [1, 4 * itemBytes] },
  { after: "an old timeout", failureMs: timeoutMs, sinceMs: 600_000, sizes: [maxBytes, maxBytes] },
])("a busy server's pages after $after", async ({ failureMs, sinceMs, sizes }) => {
  let now = 0;
  const pageSize = new PageSize(maxBytes, { now: () => now });
  async function fail(): Promise<never> {
    now += failureMs;
    throw new Error("failed");
  }
  async function reply(): Promise<number> {
    now += 3_000;
    return itemBytes;
  }
  await expect(pageSize.measure(fail, Number)).rejects.toThrow("failed");
  now += sinceMs;
  await pageSize.measureLatency(reply);
  const first = pageSize.bytes;
  await pageSize.measure(reply, Number);
  expect([first, pageSize.bytes]).toEqual(sizes);
});
