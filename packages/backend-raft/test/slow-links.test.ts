/** Large bodies over links with high latency or low bandwidth. */

import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { etcd, ManualClock, serverForTests, startEtcd } from "@engenho/testbed";
import { afterAll, describe, expect, onTestFinished, test } from "vitest";
import { EtcdClient } from "../src/etcd/etcd-client.ts";
import { rangeCall } from "../src/etcd/messages.ts";
import { WatchFeed } from "../src/watch-feed.ts";
import { silentMs } from "./by-clock.ts";
import { gateway, patientMs } from "./support.ts";

const server = await serverForTests(etcd);
const cluster = server && (await startEtcd({ server }));
afterAll(() => cluster?.close());

const member = new URL(cluster?.endpoints[0] ?? "http://127.0.0.1");
const size = 1_000_000;

function putLarge(name: string): Promise<unknown> {
  return gateway(member.origin, "kv/put", { key: btoa(name), value: btoa("x".repeat(size)) });
}

/** A watch of one key, over a connection that the test can pause in either direction. */
async function watchOverLink(name: string) {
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
  const key = Buffer.from(name);
  const { header } = await client.retryingCall(rangeCall, { key });
  const { near, far } = await link.promise;
  const ending = new AbortController();
  onTestFinished(async () => {
    ending.abort();
    await client.close();
    for (const socket of [near, far]) socket.destroy();
    await once(proxy.close(), "close");
  });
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
