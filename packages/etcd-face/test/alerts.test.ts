/** Each problem shows in a health check or a metric, and stops showing when it is over. */

import { BackendError } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { expect, test } from "vitest";
import { alarmMethod, statusMethod } from "../src/protocol/messages.ts";
import { interceptedStore, memory, metricAt, overriding, serve } from "./support.ts";

async function codeOf(url: string): Promise<number> {
  return (await fetch(url)).status;
}

test("the size is reported as the quota counts it, and a refusal raises the alarm", async () => {
  const { client, face } = await serve(await memory(), { maxBytes: 5_000 });
  for (const key of ["a", "b"]) await client.put(key, "1");
  expect(await client.call(statusMethod, {})).toMatchObject({ dbSize: 4_100, dbSizeQuota: 5_000 });
  expect(await metricAt(face.url, "etcd_mvcc_db_total_size_in_bytes")).toBe(4_100);
  expect(await metricAt(face.url, "etcd_server_quota_backend_bytes")).toBe(5_000);
  await expect(client.put("c", "1")).rejects.toThrow("database space exceeded");
  await client.put("a", "2");
  expect((await client.call(alarmMethod, {})).alarms).toHaveLength(1);
  expect(await codeOf(`${face.url}/health`)).toBe(503);
  expect(await codeOf(`${face.url}/health?exclude=NOSPACE`)).toBe(200);
  await client.delete("a");
  expect(await metricAt(face.url, "etcd_debugging_server_alarms")).toBe(0);
});

test("a local store that refuses writes is not ready until it accepts them", async () => {
  const { store, intercept } = await interceptedStore();
  const { client, face } = await serve(store);
  intercept(() => {
    throw new BackendError("no_space", "the disk is full", { outcome: "none" });
  });
  await expect(client.put("a", "1")).rejects.toThrow("database space exceeded");
  await expect.poll(() => codeOf(`${face.url}/readyz`)).toBe(503);
  expect(await metricAt(face.url, "etcd_server_proposals_failed_total")).toBe(1);
  expect(await codeOf(`${face.url}/livez`)).toBe(200);
  intercept(undefined);
  await expect.poll(() => codeOf(`${face.url}/readyz`)).toBe(200);
});

test("a heartbeat that hangs counts as a failing write", async () => {
  const store = await memory();
  const thaw = Promise.withResolvers<void>();
  let writes = 0;
  const stalling = overriding(store, {
    capabilities: { ...store.capabilities, sharing: "shared" },
    async apply(format, body, options) {
      if (++writes > 1) await thaw.promise;
      return store.apply(format, body, options);
    },
  });
  const clock = new ManualClock();
  const { face } = await serve(stalling, {}, { clock });
  await clock.move(6_000);
  const during = await metricAt(face.url, "engenho_etcd_face_writable");
  thaw.resolve();
  expect([during, await metricAt(face.url, "engenho_etcd_face_writable")]).toEqual([0, 1]);
});
