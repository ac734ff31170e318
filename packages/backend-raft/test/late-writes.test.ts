/** Unanswered writes that a real member applies late must not overwrite newer data. */

import { inspect } from "node:util";
import { status } from "@grpc/grpc-js";
import {
  createBackend,
  encodeEnvelope,
  type Revision,
  type StoreBackend,
  type StoredEntry,
} from "@engenho/sdk";
import type { Draft } from "@engenho/sdk/internal";
import { etcd, type EtcdCluster, serverForTests, startEtcd } from "@engenho/testbed";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { EtcdClient } from "../src/etcd/etcd-client.ts";
import type { Call } from "../src/etcd/messages.ts";
import { layoutOf } from "../src/layout.ts";
import { RaftDriver } from "../src/raft-driver.ts";
import { configMap, contentOf, failureOf, patientMs } from "./support.ts";

const server = await serverForTests(etcd);

/** A client that can delay its writes, and whose fence requests can be made to fail. */
class LateClient extends EtcdClient {
  isLate: boolean | ((request: string) => boolean) = false;
  recallsFail = false;
  isFull = false;
  /** The gate that fence requests wait for. */
  gate: PromiseWithResolvers<void> | undefined;
  readonly recalling = Promise.withResolvers<void>();
  readonly #late: (() => Promise<unknown>)[] = [];

  override async callAtMostOnce<Request, Response>(
    call: Call<Request, Response>,
    request: Draft<Request>,
  ): Promise<Response> {
    if (this.isFull) throw noSpace();
    const { isLate } = this;
    const stays = typeof isLate === "boolean" ? isLate : isLate(inspect(request, { depth: 4 }));
    if (!stays) return super.callAtMostOnce(call, request);
    this.#late.push(() => super.callAtMostOnce(call, request));
    const details = "Deadline exceeded after 1s";
    throw Object.assign(new Error(details), { code: status.DEADLINE_EXCEEDED, details });
  }

  override async retryingCall<Request, Response>(
    call: Call<Request, Response>,
    request: Draft<Request>,
    share?: number,
  ): Promise<Response> {
    const { success } = request as unknown as { readonly success?: readonly { put?: unknown }[] };
    const isRecall = success?.[0]?.put !== undefined;
    if (isRecall && this.gate !== undefined) {
      this.recalling.resolve();
      await this.gate.promise;
    }
    if (this.isFull && isRecall) throw noSpace();
    if (this.recallsFail && isRecall) {
      const details = "Deadline exceeded after 1s";
      throw Object.assign(new Error(details), { code: status.DEADLINE_EXCEEDED, details });
    }
    return super.retryingCall(call, request, share);
  }

  /** Delivers the delayed writes. */
  async arrive(): Promise<void> {
    await Promise.all(this.#late.map((order) => order()));
  }
}

function noSpace(): Error {
  const details = "etcdserver: mvcc: database space exceeded";
  return Object.assign(new Error(details), { code: status.RESOURCE_EXHAUSTED, details });
}

const ref = { kind: "ConfigMap", name: "one" };

function entry(value: string): StoredEntry {
  const payload = configMap("one", value);
  const revision = "unused" as Revision;
  return { ref, envelope: encodeEnvelope({ ref, format: "json", payload }), revision };
}

describe.skipIf(server === undefined)("an unanswered write that arrives late", () => {
  let cluster: EtcdCluster;

  beforeAll(async () => {
    if (server !== undefined) cluster = await startEtcd({ server });
  });
  afterAll(() => cluster.close());

  const openStore = async (
    prefix: string,
  ): Promise<{ readonly client: LateClient; readonly store: StoreBackend }> => {
    const client = new LateClient({ endpoints: cluster.endpoints, timeoutMs: patientMs });
    const capabilities = { durability: "process", sharing: "shared" } as const;
    const store = await createBackend(new RaftDriver(client, layoutOf(prefix)), {
      name: "late",
      capabilities,
    });
    onTestFinished(() => store.close());
    return { client, store };
  };

  test("(a creation) does not recreate a resource that others have created and deleted", async () => {
    const { client, store } = await openStore("late-creation");
    client.isLate = true;
    const failure = await failureOf(store.apply("json", configMap("one", "late")));
    expect(failure).toMatchObject({ code: "timeout", outcome: "unknown" });
    client.isLate = false;
    await store.apply("json", configMap("one", "second"));
    await store.delete(ref);
    await client.arrive();
    expect(await contentOf(store)).toEqual({});
  });

  test("(a restore) does not undo later applies, and is reported with outcome none", async () => {
    const { client, store } = await openStore("late-restore");
    await store.apply("json", configMap("one", "old"));
    const snapshot = await store.snapshot();
    client.isLate = (request) => request.includes("deleteRange");
    expect(await failureOf(store.restore(snapshot))).toMatchObject({ outcome: "none" });
    client.isLate = false;
    await store.apply("json", configMap("two", "new"));
    await client.arrive();
    expect(await contentOf(store)).toEqual({ one: "old", two: "new" });
  });

  test("a write rejected by a full database needs no fence before later writes", async () => {
    const { client, store } = await openStore("late-full");
    const snapshot = await store.snapshot();
    [client.isFull, client.recallsFail] = [true, true];
    for (const write of [store.apply("json", configMap("one", "1")), store.restore(snapshot)])
      expect(await failureOf(write)).toMatchObject({ code: "no_space" });
    client.isFull = false;
    await store.apply("json", configMap("one", "2"));
    expect(await contentOf(store)).toEqual({ one: "2" });
  });

  test("a fence rejected by a full database is reported as no_space", async () => {
    const { client, store } = await openStore("late-and-full");
    [client.isLate, client.recallsFail] = [true, true];
    await failureOf(store.apply("json", configMap("one", "late")));
    [client.isLate, client.recallsFail, client.isFull] = [false, false, true];
    const refused = await failureOf(store.apply("json", configMap("one", "second")));
    expect(refused).toMatchObject({ code: "no_space", outcome: "none", retryable: false });
  });

  test("(a creation) blocks writes to its resource until it is fenced", async () => {
    const { client, store } = await openStore("late-recall");
    [client.isLate, client.recallsFail] = [true, true];
    expect(await failureOf(store.apply("json", configMap("one", "late")))).toMatchObject({
      outcome: "unknown",
    });
    client.isLate = false;
    const refused = await failureOf(store.apply("json", configMap("one", "second")));
    expect(refused).toMatchObject({ code: "unavailable", outcome: "none", retryable: true });
    await store.apply("json", configMap("other", "1"));
    client.recallsFail = false;
    await store.apply("json", configMap("one", "second"));
    await store.delete(ref);
    await client.arrive();
    expect(await contentOf(store)).toEqual({ other: "1" });
  });
});

describe.skipIf(server === undefined)("an unconditional write that arrives late", () => {
  let cluster: EtcdCluster;

  beforeAll(async () => {
    if (server !== undefined) cluster = await startEtcd({ server });
  });
  afterAll(() => cluster.close());

  test("a write that waits for a fence during another handle's restore does not go to the old generation", async () => {
    const options = { endpoints: cluster.endpoints, timeoutMs: patientMs };
    const [client, plain] = [new LateClient(options), new EtcdClient(options)];
    onTestFinished(async () => void (await Promise.all([client.close(), plain.close()])));
    const layout = layoutOf("replaced");
    const [driver, other] = [new RaftDriver(client, layout), new RaftDriver(plain, layout)];
    for (const each of [driver, other]) await each.load();
    [client.isLate, client.recallsFail] = [true, true];
    expect((await failureOf(driver.put(entry("1"), "absent"))).outcome).toBe("unknown");
    [client.isLate, client.recallsFail] = [false, false];
    client.gate = Promise.withResolvers();
    const write = failureOf(driver.put(entry("2"), "absent"));
    await client.recalling.promise;
    await other.replaceAll([]);
    await driver.load();
    client.gate.resolve();
    expect(await write).toMatchObject({ code: "conflict", outcome: "none" });
  });

  test.each(["put", "remove"] as const)("(%s) does not overwrite later writes", async (verb) => {
    const client = new LateClient({ endpoints: cluster.endpoints, timeoutMs: patientMs });
    const plain = new EtcdClient({ endpoints: cluster.endpoints, timeoutMs: patientMs });
    onTestFinished(async () => {
      await Promise.all([client.close(), plain.close()]);
    });
    const layout = layoutOf(`late-${verb}`);
    const [driver, other] = [new RaftDriver(client, layout), new RaftDriver(plain, layout)];
    await driver.load();
    await other.load();
    await other.put(entry("first"), undefined);
    client.isLate = true;
    const write =
      verb === "put" ? driver.put(entry("late"), undefined) : driver.remove(ref, undefined);
    expect(await failureOf(write)).toMatchObject({ code: "timeout", outcome: "unknown" });
    await other.put(entry("second"), undefined);
    await client.arrive();
    const { entries } = await other.load();
    const found = (await Array.fromAsync(entries)).map(({ envelope }) => Buffer.from(envelope));
    expect(found).toEqual([Buffer.from(entry("second").envelope)]);
  });
});
