/** The cached revision of one resource is as new as the store's last answer about any other. */

import { createInMemoryBackend, wrapBackend } from "@engenho/sdk";
import { cachedRevision } from "@engenho/sdk/internal";
import { expect, test } from "vitest";
import { SimulatedBucket } from "../object-store/simulated-bucket.ts";

const owner = { kind: "Thing", name: "owner" };
const thing = (name: string) =>
  Buffer.from(JSON.stringify({ apiVersion: "v1", kind: "Thing", metadata: { name } }));

test("a write shows what another handle wrote before it, also through a wrapper", async () => {
  const bucket = new SimulatedBucket();
  await using idle = wrapBackend(await bucket.open(), {});
  await using other = await bucket.open();
  expect(cachedRevision(idle, owner)).toBe("absent");
  const { revision } = await other.apply("json", thing("owner"));
  await idle.apply("json", thing("data"));
  expect(cachedRevision(idle, owner)).toBe(revision);
});

test("a store whose reads may be stale has none", async () => {
  await using store = await createInMemoryBackend({ capabilities: { reads: "read-your-writes" } });
  expect(cachedRevision(store, owner)).toBeUndefined();
});
