/** Load makes calls wait. Only a client that has stopped is cancelled. */

import { once } from "node:events";
import { constants } from "node:http2";
import { systemClock } from "@engenho/sdk";
import { TimeSlices } from "@engenho/sdk/internal";
import { ManualClock } from "@engenho/testbed";
import { expect, onTestFinished, test, vi } from "vitest";
import { putMethod, rangeMethod } from "../src/protocol/messages.ts";
import { framed } from "./client.ts";
import { advanceUntil, connectTo, interceptedStore, memory, metricAt, serve } from "./support.ts";

const megabyte = 2 ** 20;
const everything = { key: "\0", rangeEnd: "\0" };
const large = Buffer.alloc(megabyte / 2, "x");
const keys = Array.from({ length: 12 }, (_, index) => `key-${index}`).toSorted();

/** A face with 6 MiB of data, and room for two large messages. */
async function cramped() {
  const clock = new ManualClock();
  const served = await serve(await memory(), {}, { maxTransitBytes: 2 * megabyte, clock });
  for (const key of keys) await served.client.put(key, large);
  const ranges = (code: string) =>
    metricAt(
      served.face.url,
      `engenho_requests_total{verb="Range",resource="etcd",code="${code}"}`,
    );
  return { ...served, clock, ranges };
}

test("lists, writes and watches beyond the memory for them all succeed", async () => {
  const { client } = await cramped();
  const startRevision = (await client.revision()) + 1;
  const watching = keys.map(async () => {
    const watch = client.watch();
    watch.send({ create: { ...everything, startRevision } });
    const seen: unknown[] = [];
    while (seen.length < keys.length)
      seen.push(...(await watch.next()).events.map(({ kv }) => kv?.key));
    expect(new Set(seen)).toEqual(new Set(keys));
  });
  const listing = keys.map(async () => {
    const { kvs, count, more } = await client.call(rangeMethod, { ...everything, limit: 11 });
    expect(kvs.filter(({ value }) => large.equals(value)).map(({ key }) => key)).toEqual(
      keys.slice(0, 11),
    );
    expect({ count, more }).toEqual({ count: 12, more: true });
  });
  await Promise.all([...watching, ...listing, ...keys.map((key) => client.put(key, large))]);
});

test("concurrent lists take turns with timers, such as that of the heartbeat", async () => {
  const { client } = await serve(await memory());
  for (const key of keys) await client.put(key, large);
  onTestFinished(() => void vi.restoreAllMocks());
  // As on a host so slow that each step uses up its time.
  vi.spyOn(TimeSlices.of(systemClock), "isOver", "get").mockReturnValue(true);
  const encode = rangeMethod.response.encode.bind(rangeMethod.response);
  let bytesInTurn = 0;
  let mostBytes = 0;
  vi.spyOn(rangeMethod.response, "encode").mockImplementation((...parameters) => {
    const encoded = encode(...parameters);
    bytesInTurn += encoded.length;
    mostBytes = Math.max(mostBytes, bytesInTurn);
    setImmediate(() => (bytesInTurn -= encoded.length));
    return encoded;
  });
  await Promise.all(Array.from({ length: 8 }, () => client.call(rangeMethod, everything)));
  expect(mostBytes).toBeGreaterThan(0);
  expect(mostBytes).toBeLessThan(3 * megabyte);
});

test("clients that stop reading delay no write, and are cancelled once others wait", async () => {
  const { client, face, clock, lines, ranges } = await cramped();
  const idle = connectTo(face.url);
  const streams = [idle.open(rangeMethod.path), idle.open(rangeMethod.path)];
  await Promise.all(
    streams.map((stream) => once(stream.end(framed(rangeMethod, everything)), "response")),
  );
  await clock.move(20_000);
  await client.put("other", large);
  expect(lines.join()).not.toContain("stopped reading");

  const listed = client.call(rangeMethod, everything);
  await advanceUntil(clock, () =>
    streams.every(({ rstCode }) => rstCode === constants.NGHTTP2_ENHANCE_YOUR_CALM),
  );
  expect((await listed).count).toBe(13);
  expect(lines.join()).toContain("stopped reading");
  expect([await ranges("ResourceExhausted"), await ranges("OK")]).toEqual([2, 1]);
});

test("lists that their client gives up free their room, and are no successes", async () => {
  const { client, ranges } = await cramped();
  const streams = keys.map(() =>
    client.open(rangeMethod.path).end(framed(rangeMethod, everything)),
  );
  await Promise.race(streams.map((stream) => once(stream, "response")));
  await client.put("other", "1");
  for (const stream of streams) stream.close(constants.NGHTTP2_CANCEL);
  expect((await client.call(rangeMethod, everything)).count).toBe(13);
  await expect.poll(() => ranges("Canceled")).toBe(keys.length);
});

test("a client that stops sending is cancelled once others wait", async () => {
  const { client, clock, lines } = await cramped();
  const stream = client.open(putMethod.path).resume();
  stream.write(Buffer.from("0000300000", "hex"));
  await client.put("small", "1");
  const written = client.put("large", large);
  await advanceUntil(clock, () => lines.join().includes("stopped sending"));
  expect(await written).toBeGreaterThan(0);
});

test("a slow watcher and a list in pages outlast a burst of large writes", async () => {
  const { client, face } = await cramped();
  const revision = await client.revision();
  const watch = connectTo(face.url).watch();
  watch.send({ create: { key: "burst" } });
  await watch.next();
  watch.stream.pause();
  for (let index = 0; index < 100; index++) await client.put("burst", large);
  expect((await client.call(rangeMethod, { ...everything, limit: 2, revision })).count).toBe(12);
  watch.stream.resume();
  for (let version = 1; version <= 100; version++)
    expect((await watch.next()).events[0]?.kv?.version).toBe(version);
});

test("the limit of the history shows in the metrics, and ends no watch of other keys", async () => {
  const { client, face } = await serve(await memory(), { maxHistoryBytes: megabyte });
  const watch = client.watch();
  watch.send({ create: { key: "quiet" } });
  await watch.next();
  for (let index = 0; index < 8; index++) await client.put("burst", large);
  await client.put("quiet", "1");
  expect((await watch.next()).events).toHaveLength(1);
  expect(await metricAt(face.url, "engenho_etcd_face_history_bytes")).toBeLessThan(megabyte);
  expect(await metricAt(face.url, "engenho_etcd_face_early_compactions_total")).toBeGreaterThan(0);
});

test("a small write does not queue in the store behind a whole burst of large ones", async () => {
  const { store, intercept } = await interceptedStore();
  const { client } = await serve(store);
  const arrived: string[] = [];
  const thaw = Promise.withResolvers<void>();
  intercept(({ kind }, write) => {
    arrived.push(kind);
    if (kind === "Lease") thaw.resolve();
    return thaw.promise.then(write);
  });
  const sent = Array.from({ length: 40 }, (_, index) => {
    const request = framed(putMethod, { key: `/registry/secrets/shop/s${index}`, value: large });
    return once(client.open(putMethod.path).resume().end(request), "finish");
  });
  await Promise.all(sent);
  await client.put("/registry/leases/shop/a", "1");
  expect(arrived.indexOf("Lease")).toBeLessThanOrEqual(16);
});
