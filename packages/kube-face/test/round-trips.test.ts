/** Work on many objects shares the store's round trips. */

import { setTimeout as sleep } from "node:timers/promises";
import { createInMemoryBackend, type StoreBackend, wrapBackend } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { createKubeApi } from "../src/index.ts";
import { manifest } from "./support.ts";

const nextTurn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test("a Namespace is emptied with 32 deletes in flight", async () => {
  await using store = await createInMemoryBackend();
  const put = (kind: string, metadata: object) =>
    store.apply("json", manifest({ apiVersion: "v1", kind, metadata }));
  await put("Namespace", { name: "shop" });
  await put("Secret", { name: "outside", namespace: "shop-2" });
  for (let index = 0; index < 100; index++)
    await put("Secret", { name: `s${index}`, namespace: "shop" });
  let inFlight = 0;
  let most = 0;
  const slow = wrapBackend(store, {
    async delete(ref, options) {
      most = Math.max(most, ++inFlight);
      await nextTurn();
      inFlight--;
      await store.delete(ref, options);
    },
  });
  await using api = await createKubeApi(slow);
  await api.send("/api/v1/namespaces/shop", { method: "DELETE" });
  await expect.poll(() => store.resourceCount(), { timeout: 60_000 }).toBe(1);
  expect(most).toBe(32);
});

/** Creates ten Services at once, and returns the store's writes in their order. */
async function writesOfServices(
  onWrite: () => void,
  onRelease?: (writes: readonly string[]) => void,
): Promise<readonly string[]> {
  await using store = await createInMemoryBackend();
  const writes: string[] = [];
  const shared: StoreBackend = wrapBackend(store, {
    capabilities: { ...store.capabilities, sharing: "shared" },
    async apply(format, body, options) {
      await nextTurn();
      const result = await store.apply(format, body, options);
      writes.push(result.ref.kind);
      onWrite();
      return result;
    },
    async delete(ref, options) {
      await store.delete(ref, options);
      writes.push("release");
      onRelease?.(writes);
    },
  });
  await using api = await createKubeApi(shared);
  const create = (index: number) =>
    api.send("/api/v1/namespaces/default/services", {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: manifest({ metadata: { name: `s${index}` }, spec: { ports: [{ port: 80 }] } }),
    });
  await Promise.all(Array.from({ length: 10 }, (_, index) => create(index)));
  return writes;
}

test.each([
  { msPerWrite: 0, servicesPerLease: [10] },
  { msPerWrite: 200, servicesPerLease: [4, 4, 2] },
])(
  "Services that wait for each other share a Lease for a second: $servicesPerLease",
  async ({ msPerWrite, servicesPerLease }) => {
    let now = 0;
    const clock = vi.spyOn(performance, "now").mockImplementation(() => now);
    onTestFinished(() => clock.mockRestore());
    const writes = await writesOfServices(() => void (now += msPerWrite));
    const turnOf = (length: number) => ["Lease", ...Array(length).fill("Service"), "release"];
    expect(writes).toEqual(servicesPerLease.flatMap(turnOf));
  },
);

test("a busy server leaves the Lease free for long enough that a waiting server finds it so", async () => {
  let now = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => now);
  onTestFinished(() => clock.mockRestore());
  const writesMeanwhile: Promise<number>[] = [];
  await writesOfServices(
    () => void (now += 200),
    (writes) => {
      const { length } = writes;
      writesMeanwhile.push(sleep(40).then(() => writes.length - length));
    },
  );
  expect(await Promise.all(writesMeanwhile)).toEqual([0, 0, 0]);
});
