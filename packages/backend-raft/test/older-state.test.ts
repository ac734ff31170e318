/** Clusters that are restored to an older state at the worst possible times. */

import { cpSync, renameSync, rmSync } from "node:fs";
import { status } from "@grpc/grpc-js";
import { createBackend, encodeEnvelope, type Revision, type StoreBackend } from "@engenho/sdk";
import type { Draft } from "@engenho/sdk/internal";
import { etcd, serverForTests } from "@engenho/testbed";
import { describe, expect, onTestFinished, test } from "vitest";
import { EtcdClient } from "../src/etcd/etcd-client.ts";
import { type Call, groupCall, rangeCall, type WatchResponse } from "../src/etcd/messages.ts";
import { layoutOf } from "../src/layout.ts";
import { RaftDriver } from "../src/raft-driver.ts";
import { describeValue } from "../src/describe-value.ts";
import {
  configMap,
  contentOf,
  failureOf,
  open,
  patientMs,
  startCluster,
  valueOf,
} from "./support.ts";

const server = await serverForTests(etcd);

/** A single-member cluster whose state can be saved and restored. */
async function start() {
  const cluster = await startCluster(server);
  const [member] = cluster.members;
  if (member === undefined) throw new Error("a cluster without members");
  const kept = `${member.dataDirectory}.kept`;
  return {
    cluster,
    member,
    async keep(): Promise<void> {
      await member.kill("SIGTERM");
      cpSync(member.dataDirectory, kept, { recursive: true });
      await member.start();
      await cluster.healthy();
    },
    async bringBack(): Promise<void> {
      await member.kill("SIGTERM");
      rmSync(member.dataDirectory, { recursive: true });
      renameSync(kept, member.dataDirectory);
      await member.start();
      await cluster.healthy();
    },
  };
}

/** A client whose watches, writes and responses can be delayed. */
class HeldClient extends EtcdClient {
  /** The gate that a new watch waits for. */
  gate: PromiseWithResolvers<void> | undefined;
  waiting = 0;
  /** Whether writes time out and are applied later. */
  isLate = false;
  readonly late: (() => Promise<unknown>)[] = [];
  /** Whether watches deliver only their creation response. */
  isDeaf = false;
  /**
   * Called when a group of writes gets its response. Those writes then wait for the watch to
   * deliver them.
   */
  onResponse: (() => void) | undefined;
  /** Whether responses come from a member whose revision went backwards. */
  isBehind = false;

  override async watch(): ReturnType<EtcdClient["watch"]> {
    if (this.gate !== undefined) {
      this.waiting++;
      await this.gate.promise;
    }
    const stream = await super.watch();
    const responses = stream[Symbol.asyncIterator].bind(
      stream,
    ) as () => AsyncIterator<WatchResponse>;
    const heard = this.#heard({ [Symbol.asyncIterator]: responses });
    return Object.assign(stream, { [Symbol.asyncIterator]: () => heard });
  }

  override async callAtMostOnce<Q, S>(call: Call<Q, S>, request: Draft<Q>): Promise<S> {
    if (this.isLate) {
      this.late.push(() => super.callAtMostOnce(call, request));
      const details = "Deadline exceeded after 1s";
      throw Object.assign(new Error(details), { code: status.DEADLINE_EXCEEDED, details });
    }
    const answer = await super.callAtMostOnce(call, request);
    if (Object.is(call, groupCall)) this.onResponse?.();
    return answer;
  }

  override async retryingCall<Q, S>(
    call: Call<Q, S>,
    request: Draft<Q>,
    share?: number,
  ): Promise<S> {
    const answer = await super.retryingCall(call, request, share);
    return this.isBehind && Object.is(call, rangeCall)
      ? { ...answer, header: { revision: 1n } }
      : answer;
  }

  async *#heard(responses: AsyncIterable<WatchResponse>): AsyncGenerator<WatchResponse> {
    for await (const response of responses) if (response.created || !this.isDeaf) yield response;
  }
}

async function openHeld(endpoints: readonly string[]) {
  const client = new HeldClient({ endpoints, timeoutMs: patientMs });
  // A watch that the test delays must not time out, however long the member takes to start.
  const options = { name: "held", feedTimeoutMs: Infinity };
  const store = await createBackend(new RaftDriver(client, layoutOf("test")), options);
  onTestFinished(() => store.close());
  return { client, store };
}

/** Waits until the store reports that etcd was restored. */
async function noticed(store: StoreBackend): Promise<void> {
  const message = async (): Promise<string> => (await failureOf(valueOf(store, "base"))).message;
  await expect.poll(message).toContain("older state");
}

describe.skipIf(server === undefined)("a restored etcd", () => {
  test("detected while a watch starts is reloaded before the watch is used", async () => {
    const { cluster, ...past } = await start();
    const { client, store } = await openHeld(cluster.endpoints);
    await store.apply("json", configMap("base", "1"));
    await past.keep();
    const applied = (): Promise<unknown> =>
      store.apply("json", configMap("lost", "0")).catch(() => undefined);
    await expect.poll(applied).toBeDefined();
    for (let i = 0; i < 20; i++) await store.apply("json", configMap("lost", `${i}`));
    client.gate = Promise.withResolvers();
    await past.bringBack();
    await expect.poll(() => client.waiting).toBeGreaterThan(0);
    await noticed(store);
    const other = await open(cluster);
    for (let i = 0; i < 60; i++) await other.apply("json", configMap("new", `${i}`));
    client.gate.resolve();
    client.gate = undefined;
    const content = (): Promise<unknown> => contentOf(store).catch(() => undefined);
    await expect.poll(content).toEqual({ base: "1", new: "59" });
    // An unanswered creation is still fenced.
    client.isLate = true;
    expect(await failureOf(store.apply("json", configMap("one", "late")))).toMatchObject({
      outcome: "unknown",
    });
    client.isLate = false;
    await store.apply("json", configMap("one", "second"));
    await store.delete({ kind: "ConfigMap", name: "one" });
    for (const carryOut of client.late) await carryOut();
    expect(await contentOf(other)).toEqual({ base: "1", new: "59" });
  });

  test("does not acknowledge a lost write when its revision is reached again", async () => {
    const { cluster, member, ...past } = await start();
    const first = await open(cluster);
    await first.apply("json", configMap("base", "1"));
    await first.close();
    await past.keep();
    const { client, store } = await openHeld(cluster.endpoints);
    const killed = Promise.withResolvers<void>();
    client.isDeaf = true;
    client.onResponse = () => {
      client.onResponse = undefined;
      void member.kill("SIGKILL").then(() => killed.resolve());
    };
    const names = Array.from({ length: 10 }, (_, i) => `lost${i}`);
    const acknowledged = new Set<string>();
    const write = async (name: string): Promise<void> => {
      await store.apply("json", configMap(name));
      acknowledged.add(name);
    };
    const writes = Promise.allSettled(names.map(write));
    await killed.promise;
    const early = new Set(acknowledged);
    client.isDeaf = false;
    await past.bringBack();
    // If other writers advance the revision first, only `--bump-revision` reveals the restore.
    await expect.poll(() => valueOf(store, "base").catch(() => undefined)).toBe("1");
    const other = await open(cluster);
    for (let i = 0; i < 5; i++) await other.apply("json", configMap("new", `${i}`));
    const content = (): Promise<unknown> => contentOf(store).catch(() => undefined);
    const ends = await writes;
    const there = await contentOf(other);
    await expect.poll(content).toEqual(there);
    // A write sent after the restore may have been applied.
    const late = [...acknowledged].filter((name) => !early.has(name));
    expect(Object.keys(there)).toEqual(expect.arrayContaining(late));
    const reasons = ends.map((end) => (end.status === "rejected" ? end.reason : undefined));
    const unknown = { code: "unavailable", outcome: "unknown" };
    expect(reasons).toContainEqual(expect.objectContaining(unknown));
  });

  test("is still detected after an abandoned load", async () => {
    const { cluster } = await start();
    const client = new HeldClient({ endpoints: cluster.endpoints, timeoutMs: patientMs });
    const plain = new EtcdClient({ endpoints: cluster.endpoints, timeoutMs: patientMs });
    const [driver, other] = [client, plain].map((each) => new RaftDriver(each, layoutOf("test")));
    if (driver === undefined || other === undefined) throw new Error("two");
    onTestFinished(async () => void (await Promise.all([driver.close(), other.close()])));
    const { position: from = 0n } = await driver.load();
    await other.load();
    client.isBehind = true;
    expect((await failureOf(driver.sync())).message).toContain("older state");
    client.isBehind = false;
    const ref = { kind: "ConfigMap", name: "one" };
    const envelope = encodeEnvelope({ ref, payload: new Uint8Array() });
    for (let i = 0; i < 3; i++)
      await other.put({ ref, envelope, revision: "1" as Revision }, undefined);
    await driver.load();
    for await (const event of await driver.changes(from, new AbortController().signal)) {
      expect(event).toMatchObject({ type: "gap", isOtherHistory: true });
      break;
    }
  });
});

test.each([`https://root:${"s3cret".repeat(50)}@host:1`, "root:s3cret@host:2379"])(
  "an address (%#) is shown without its password",
  (address) => {
    expect(describeValue(address)).not.toContain("s3cret");
    expect(describeValue(address)).toContain("@host:");
  },
);
