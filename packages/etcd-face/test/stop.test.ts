/** What the clients of a stopping face receive. */

import { once } from "node:events";
import { connect } from "node:net";
import { connect as connectHttp2 } from "node:http2";
import type { StoreBackend } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { expect, onTestFinished, test } from "vitest";
import { putMethod } from "../src/protocol/messages.ts";
import { stateRef } from "../src/storage/check-store.ts";
import { interceptedStore, memory, overriding, serve } from "./support.ts";

/** Longer than a test may take. Without a running clock, there is no periodic progress. */
const patient = () => ({ drainMs: 3_600_000, clock: new ManualClock() });

async function sharedMemory(): Promise<StoreBackend> {
  const store = await memory();
  return overriding(store, { capabilities: { ...store.capabilities, sharing: "shared" } });
}

test("a write in flight succeeds and reaches watchers, although the port is closed", async () => {
  const { store, intercept } = await interceptedStore();
  const { client, face, lines } = await serve(store, {}, patient());
  const watch = client.watch();
  watch.send({ create: { key: "a" } });
  await watch.next();
  const [arrived, allowed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  intercept((_, write) => {
    arrived.resolve();
    return allowed.promise.then(write);
  });
  const written = client.put("a", "1");
  await arrived.promise;

  const closed = face.close();
  await expect(fetch(`${face.url}/livez`)).rejects.toMatchObject({
    cause: { code: "ECONNREFUSED" },
  });
  allowed.resolve();
  expect((await watch.next()).events).toMatchObject([{ kv: { modRevision: await written } }]);
  await expect(watch.next()).rejects.toMatchObject({ status: "Unavailable" });
  await closed;
  expect(lines).not.toContainEqual(expect.stringMatching(/^error/));
});

test("only a watcher that asked for progress is told the final revision", async () => {
  const { client, face } = await serve(await memory(), {}, patient());
  const watch = client.watch();
  watch.send({ create: { key: "quiet", watchId: 1 } });
  watch.send({ create: { key: "quiet", watchId: 2, progressNotify: true } });
  await watch.next();
  await watch.next();
  const revision = await client.put("a", "1");
  await face.close();
  expect(await watch.next()).toMatchObject({ watchId: 2, header: { revision }, events: [] });
  await expect(watch.next()).rejects.toMatchObject({ status: "Unavailable" });
});

test("clients that have stopped sending or reading do not prevent the stop", async () => {
  const { client, face } = await serve(await memory(), {}, { drainMs: 20 });
  const unfinished = client.open(putMethod.path).resume();
  const watch = client.watch();
  watch.send({ create: { key: "a" } });
  await watch.next();
  watch.stream.pause();
  await client.put("a", Buffer.alloc(2 ** 20));
  await face.close();
  await expect.poll(() => unfinished.destroyed).toBe(true);
});

test("a connection whose handshake ends during the stop is sent on", async () => {
  const { client, face } = await serve(await memory(), {}, patient());
  const socket = connect(Number(new URL(face.url).port), "127.0.0.1");
  await once(socket, "connect");
  const unfinished = client.open(putMethod.path);
  await client.revision();
  void face.close();
  const late = connectHttp2(face.url, { createConnection: () => socket });
  onTestFinished(() => late.destroy());
  expect((await once(late, "goaway")).slice(0, 2)).toEqual([0, 0]);
  unfinished.destroy();
});

test("heartbeats go on while the face waits for its clients", async () => {
  const store = await sharedMemory();
  const tuning = patient();
  const { client, face } = await serve(store, {}, tuning);
  const unfinished = client.open(putMethod.path);
  await client.revision();
  void face.close();
  const before = await store.get(stateRef, "json");
  await tuning.clock.move(1_000);
  expect((await store.get(stateRef, "json")).revision).not.toBe(before.revision);
  unfinished.destroy();
});

test("a face that has been replaced neither waits nor sends progress", async () => {
  const store = await sharedMemory();
  const { client, face, failure } = await serve(store, {}, patient());
  client.open(putMethod.path);
  const watch = client.watch();
  watch.send({ create: { key: "a", progressNotify: true } });
  await watch.next();
  await serve(overriding(store, {}));
  await expect(client.get("a")).rejects.toBeInstanceOf(Error);
  await failure;
  await face.close();
  await expect(watch.next()).rejects.toMatchObject({ status: "none" });
});
