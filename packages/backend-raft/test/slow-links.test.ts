/** Large bodies over links with high latency or low bandwidth. */

import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { createBackend } from "@engenho/sdk";
import { etcd, ManualClock, serverForTests, startEtcd } from "@engenho/testbed";
import { afterAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { EtcdClient } from "../src/etcd/etcd-client.ts";
import { rangeCall } from "../src/etcd/messages.ts";
import { createRaftBackend } from "../src/index.ts";
import { layoutOf } from "../src/layout.ts";
import { RaftDriver } from "../src/raft-driver.ts";
import { WatchFeed } from "../src/watch-feed.ts";
import { silentMs } from "./by-clock.ts";
import { configMap, gateway, patientMs } from "./support.ts";

const server = await serverForTests(etcd);
const cluster = server && (await startEtcd({ server }));
afterAll(() => cluster?.close());

const member = new URL(cluster?.endpoints[0] ?? "http://127.0.0.1");
const size = 1_000_000;

function putLarge(name: string): Promise<unknown> {
  return gateway(member.origin, "kv/put", { key: btoa(name), value: btoa("x".repeat(size)) });
}

/** A client on a test clock, with a connection that the test can pause in either direction. */
async function clientOverLink() {
  const link = Promise.withResolvers<{ near: Socket; far: Socket }>();
  const proxy = createServer({ noDelay: true }, (near) => {
    const far = connect({ port: Number(member.port), host: member.hostname, noDelay: true });
    near.on("error", () => {}).pipe(far.on("error", () => {}));
    far.pipe(near);
    link.resolve({ near, far });
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  const endpoint = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`;
  const clock = new ManualClock();
  const client = new EtcdClient({ endpoints: [endpoint], timeoutMs: patientMs, clock });
  const { header } = await client.retryingCall(rangeCall, { key: Buffer.from("none") });
  const { near, far } = await link.promise;
  onTestFinished(async () => {
    await client.close();
    for (const socket of [near, far]) socket.destroy();
    await once(proxy.close(), "close");
  });
  return { near, far, clock, client, endpoint, header };
}

/** A client whose clock moves only as bytes reach it, at 100 kB a second. */
async function clientOverSlowLink(): Promise<{ clock: ManualClock; client: EtcdClient }> {
  const { near, far, clock, client } = await clientOverLink();
  async function carry(): Promise<void> {
    for await (const chunk of far.unpipe() as AsyncIterable<Buffer>) {
      for (let start = 0; start < chunk.length; start += 2_000) {
        const part = chunk.subarray(start, start + 2_000);
        await clock.move(part.length / 100);
        near.write(part);
      }
    }
  }
  carry().catch(() => {}); // It ends when the test destroys the sockets.
  return { clock, client };
}

/** A watch of one key. */
async function watchOverLink(name: string) {
  const { near, far, clock, client, endpoint, header } = await clientOverLink();
  const ending = new AbortController();
  onTestFinished(() => ending.abort());
  const key = Buffer.from(name);
  const range = { key, rangeEnd: Buffer.from(`${name}\0`) };
  const feed = new WatchFeed(client);
  const { responses } = await feed.follow(range, header?.revision ?? 0n, ending.signal);
  return {
    near,
    far,
    clock,
    bytesRead: () => client.streamedBytes(endpoint),
    get: (other: string) => client.retryingCall(rangeCall, { key: Buffer.from(other) }),
    isWatching: () => feed.endpoint !== undefined,
    nextSize: async () => (await responses.next()).value?.events[0]?.kv?.value.length,
  };
}

describe.skipIf(cluster === undefined)("a change of a megabyte", () => {
  test("arrives without a flow-control round trip", async () => {
    const { near, nextSize } = await watchOverLink("far");
    near.unpipe();
    await putLarge("far");
    expect(await nextSize()).toBe(size);
  });

  test("may take longer than the stall timeout", async () => {
    const { near, far, clock, bytesRead, nextSize } = await watchOverLink("narrow");
    const held: Buffer[] = [];
    far.unpipe().on("data", (chunk: Buffer) => held.push(chunk));
    far.resume();
    const received = nextSize();
    received.catch(() => {}); // Awaited below.
    await putLarge("narrow");
    await expect.poll(() => Buffer.concat(held).length).toBeGreaterThan(size);
    const all = Buffer.concat(held);
    const [begun, part] = [bytesRead(), size / 20];
    for (let sent = part; sent < size; sent += part) {
      near.write(all.subarray(sent - part, sent));
      await expect.poll(bytesRead, { interval: 1 }).toBeGreaterThanOrEqual(begun + sent);
      await clock.move(silentMs);
    }
    near.write(Buffer.concat(held).subarray(size - part));
    expect(await received).toBe(size);
  });

  test("may delay the reply to a ping", async () => {
    // grpc-js times its pings itself. `destroyWhenSilent` uses an interval, which stays real.
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    onTestFinished(() => void vi.useRealTimers());
    const { nextSize } = await watchOverLink("pinged");
    vi.advanceTimersByTime(60_000);
    vi.useRealTimers();
    await putLarge("pinged");
    expect(await nextSize()).toBe(size);
  });

  test("fetched by unary calls does not keep a silent watch alive", async () => {
    await putLarge("read");
    // etcd sends nothing to a watch that starts at a future revision.
    const { clock, get, isWatching, nextSize } = await watchOverLink("silent");
    const received = nextSize();
    for (let look = 0; look < 4; look++) {
      await get("read");
      await clock.move(silentMs);
    }
    await expect.poll(isWatching).toBe(false);
    expect(await received).toBeUndefined();
  });
});

test.skipIf(cluster === undefined)("a store opens and catches up at 100 kB a second", async () => {
  const options = { endpoints: [member.origin], prefix: "slow", timeoutMs: patientMs };
  await using writer = await createRaftBackend(options);
  // Each takes longer than every time limit.
  const large = "x".repeat(1_400_000);
  await writer.apply("json", configMap("loaded", large));
  const { clock, client } = await clientOverSlowLink();
  const driver = new RaftDriver(client, layoutOf("slow"));
  await using store = await createBackend(driver, { name: "test", clock });
  await writer.apply("json", configMap("followed", large));
  expect((await store.list("ConfigMap", undefined, "native")).items).toHaveLength(2);
  // That read's request for the head has waited behind the event. This one's overtakes it.
  const { revision } = await writer.apply("json", configMap("awaited", large));
  driver.sync = async () => BigInt(revision);
  expect((await store.list("ConfigMap", undefined, "native")).items).toHaveLength(3);
  expect(store.diagnostics().lastError).toBeNull();
});
