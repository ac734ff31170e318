/**
 * Grouped writes on a real member: each gets its own result, and none waits for a stalled
 * transaction.
 */

import { BackendError } from "@engenho/sdk";
import type { Draft } from "@engenho/sdk/internal";
import {
  etcd,
  type EtcdCluster,
  ManualClock,
  serverForTests,
  settled,
  startEtcd,
} from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { EtcdClient } from "../src/etcd/etcd-client.ts";
import type { Call } from "../src/etcd/messages.ts";
import { type GroupedWrite, WriteGroups } from "../src/write-groups.ts";
import { configMap, contentOf, open, patientMs, startCluster } from "./support.ts";

const server = await serverForTests(etcd);

/** A client that delays the responses to its first transactions until a gate opens. */
class StalledClient extends EtcdClient {
  stalled = 0;
  orders = 0;
  readonly gate = Promise.withResolvers<void>();

  override async callAtMostOnce<Request, Response>(
    call: Call<Request, Response>,
    request: Draft<Request>,
  ): Promise<Response> {
    this.orders++;
    if (this.stalled-- > 0) await this.gate.promise;
    return super.callAtMostOnce(call, request);
  }
}

/** A write without a condition. */
function putting(name: string): GroupedWrite {
  const put = { key: Buffer.from(`groups/${name}`), value: [Buffer.from(name)] };
  return { request: { success: [{ put }] }, bytes: 100, grows: true };
}

describe.skipIf(server === undefined)("concurrent writes", () => {
  let cluster: EtcdCluster;

  beforeAll(async () => {
    if (server !== undefined) cluster = await startEtcd({ server });
  });
  afterAll(() => cluster.close());

  test("share transactions, and only those whose own condition fails are refused", async () => {
    const store = await open(cluster, { prefix: "conditions" });
    const there = await store.apply("json", configMap("name0", "old"));
    const names = Array.from({ length: 150 }, (_, i) => `name${i}`);
    const results = await Promise.allSettled(
      names.map((name, i) => {
        const ifRevision = i % 3 === 1 ? there.revision : undefined;
        const options = ifRevision === undefined ? {} : { ifRevision };
        return store.apply("json", configMap(name, "new"), options);
      }),
    );
    const codes = results.map((each) =>
      each.status === "rejected" ? BackendError.from(each.reason).code : "done",
    );
    expect(codes).toEqual(names.map((_, i) => (i % 3 === 1 ? "conflict" : "done")));
    const revisions = results.flatMap((each) =>
      each.status === "fulfilled" ? [each.value.revision] : [],
    );
    expect(new Set(revisions).size).toBeLessThan(revisions.length / 2);
    const content = await contentOf(store);
    expect(Object.keys(content)).toHaveLength(100);
    expect(new Set(Object.values(content))).toEqual(new Set(["new"]));
  });

  test("never exceed etcd's operation limit in one transaction", async () => {
    const store = await open(cluster, { prefix: "many", timeoutMs: patientMs });
    const large = Array.from({ length: 6 }, (_, i) => [`large${i}`, "x".repeat(700_000)] as const);
    const small = Array.from({ length: 300 }, (_, i) => [`small${i}`, "x"] as const);
    const all = [...large, ...small];
    await Promise.all(all.map(([name, value]) => store.apply("json", configMap(name, value))));
    expect(await contentOf(store)).toEqual(Object.fromEntries(all));
  });

  test.each([
    ["--max-txn-ops=8", 100],
    ["--max-request-bytes=262144", 10_000],
    ["--max-request-bytes=65536", 10_000], // gRPC refuses these groups, before etcd sees them.
  ])("succeed when an operator has lowered a limit: %s", async (flag, length) => {
    const small = await startCluster(server, { size: 1, flags: [flag] });
    const store = await open(small);
    const all = Array.from({ length: 64 }, (_, i) => [`n${i}`, "x".repeat(length)] as const);
    await Promise.all(all.map(([name, value]) => store.apply("json", configMap(name, value))));
    expect(await contentOf(store)).toEqual(Object.fromEntries(all));
  });

  test("do not wait for an earlier, unanswered transaction", async () => {
    const clock = new ManualClock();
    const client = new StalledClient({ endpoints: cluster.endpoints, timeoutMs: patientMs, clock });
    onTestFinished(() => client.close());
    const groups = new WriteGroups(client);
    client.stalled = 2;
    const stalled: Promise<unknown>[] = [];
    for (const name of ["a", "b"]) {
      stalled.push(groups.write(putting(name)));
      await settled();
    }
    const last = groups.write(putting("c"));
    await clock.move(49);
    expect(client.orders).toBe(2);
    await clock.move(1);
    expect(await last).toMatchObject({ succeeded: true });
    client.gate.resolve();
    expect(await Promise.all(stalled)).toMatchObject([{ succeeded: true }, { succeeded: true }]);
  });
});
