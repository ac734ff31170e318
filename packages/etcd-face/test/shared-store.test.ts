/** Two faces, and other writers, on a store that several handles share over a slow network. */

import { randomUUID } from "node:crypto";
import { createRaftBackend } from "@engenho/backend-raft";
import type { StoreBackend } from "@engenho/sdk";
import { etcd, type EtcdCluster, serverForTests, startEtcd } from "@engenho/testbed";
import { startRelay } from "@engenho/testbed/faults";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { closedAfterTest, configMap, configMapKey, serve } from "./support.ts";

const server = await serverForTests(etcd);
const a = configMapKey("a");

describe.skipIf(server === undefined)("on a shared store", () => {
  let cluster: EtcdCluster;

  beforeAll(async () => {
    if (server !== undefined) cluster = await startEtcd({ server });
  });
  afterAll(() => cluster.close());

  /** Returns a function that opens handles of one new store. */
  function newStore(): (delayMs?: number) => Promise<StoreBackend> {
    const prefix = randomUUID();
    return async (delayMs = 2) => {
      const { hostname: host, port } = new URL(cluster.endpoints[0] ?? "");
      const relay = await startRelay({ host, port: Number(port), delayMs });
      onTestFinished(() => relay.close());
      const endpoints = [`http://${relay.host}:${relay.port}`];
      return closedAfterTest(await createRaftBackend({ endpoints, prefix }));
    };
  }

  test("a second face has all that the first acknowledged, and the first stops", async () => {
    const open = newStore();
    const older = await serve(await open(15));
    const acknowledged = new Map<string, number>();
    const writeUntilRefused = async (writer: number): Promise<void> => {
      for (let round = 0; ; round++) {
        const key = configMapKey(`k${writer}-${round}`);
        acknowledged.set(key, await older.client.put(key, "1"));
      }
    };
    const writers = Promise.allSettled([0, 1, 2, 3].map(writeUntilRefused));
    await expect.poll(() => acknowledged.size).toBeGreaterThan(8);

    const newer = await serve(await open());
    const start = await newer.client.revision();
    await expect(older.client.get(a)).rejects.toBeInstanceOf(Error);
    expect(await older.failure).toMatchObject({ code: "locked" });
    await writers;
    for (const [key, revision] of acknowledged) {
      expect(await newer.client.get(key)).toMatchObject({ modRevision: revision });
      expect(revision).toBeLessThan(start);
    }
  });

  test("an idle face stops too, which ends its watches", async () => {
    const open = newStore();
    const older = await serve(await open());
    const watch = older.client.watch();
    watch.send({ create: { key: a } });
    await watch.next();
    await serve(await open());
    await expect(watch.next()).rejects.toBeInstanceOf(Error);
    expect(await older.failure).toMatchObject({ code: "locked" });
  });

  test("another program's changes reach clients, with a warning", async () => {
    const open = newStore();
    const { client, lines } = await serve(await open());
    for (let round = 0; round < 10; round++) await client.put(a, configMap("a", `${round}`));
    const other = await open();
    await other.apply("json", Buffer.from(configMap("b", "outside")));
    await expect.poll(() => client.text(configMapKey("b"))).toContain("outside");
    await other.delete({ kind: "ConfigMap", name: "b", namespace: "shop" });
    await expect.poll(() => client.get(configMapKey("b"))).toBeUndefined();
    expect(await client.get(a)).toMatchObject({ version: 10 });
    expect(lines).toEqual([expect.stringContaining("has changed ConfigMap shop/b")]);
  });

  test("another program restores a snapshot of this run, and revisions do not go back", async () => {
    const open = newStore();
    const { client } = await serve(await open());
    await client.put(a, "old");
    const other = await open();
    const snapshot = await other.snapshot();
    const last = await client.put(a, "new");
    await other.restore(snapshot);
    await expect.poll(() => client.text(a)).toBe("old");
    expect((await client.get(a))?.modRevision).toBeGreaterThan(last);
  });
});
