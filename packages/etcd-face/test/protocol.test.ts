/**
 * What the differential test cannot compare with etcd: refusals, limits, leases, health and
 * metrics.
 */

import { once } from "node:events";
import { constants } from "node:http2";
import { connect } from "node:net";
import { describe, expect, test } from "vitest";
import {
  compactMethod,
  compareTargets,
  deleteMethod,
  grantMethod,
  memberListMethod,
  putMethod,
  rangeMethod,
  statusMethod,
  txnMethod,
} from "../src/protocol/messages.ts";
import { framed, statusOf } from "./client.ts";
import { connectTo, interceptedStore, memory, serve } from "./support.ts";

const megabyte = 2 ** 20;
const everything = { key: "\0", rangeEnd: "\0" };

describe("an unsupported call", () => {
  const put = (key: string) => ({ put: { key } });

  test.for([
    ["an unknown method", "/etcdserverpb.KV/RangeStream", framed(rangeMethod, { key: "a" })],
    [
      "two keys",
      txnMethod.path,
      framed(txnMethod, { compare: [{ key: "a" }], success: [put("b")] }),
    ],
    ["two operations", txnMethod.path, framed(txnMethod, { success: [put("a"), put("a")] })],
    ["a nested transaction", txnMethod.path, Buffer.from("000000000412022200", "hex")],
    ["a ranged comparison", txnMethod.path, framed(txnMethod, { compare: [everything] })],
    [
      "a ranged delete in a transaction",
      txnMethod.path,
      framed(txnMethod, { success: [{ delete: everything }] }),
    ],
    ["a descending range", rangeMethod.path, framed(rangeMethod, { key: "a", sortOrder: 2 })],
    ["a filtered range", rangeMethod.path, framed(rangeMethod, { key: "a", minModRevision: 2 })],
    [
      "a put that keeps the value",
      putMethod.path,
      framed(putMethod, { key: "a", ignoreValue: true }),
    ],
    ["a chosen lease id", grantMethod.path, framed(grantMethod, { id: 7, ttl: 60 })],
    ["compression", rangeMethod.path, Buffer.from("0100000000", "hex")],
  ] as const)("with %s is Unimplemented, and changes nothing", async ([, path, body]) => {
    const { client } = await serve(await memory());
    const revision = await client.put("a", "1");
    await expect(client.send(path, body)).rejects.toMatchObject({ status: "Unimplemented" });
    expect(await client.revision()).toBe(revision);
  });
});

describe("a bad request", () => {
  test.for([
    ["no message", Buffer.alloc(0)],
    ["half a prefix", Buffer.from("0000", "hex")],
    ["half a message", Buffer.from("00000000090a01", "hex")],
    ["a truncated field", Buffer.from("00000000020a63", "hex")],
    [
      "too many comparisons",
      framed(txnMethod, { compare: Array.from({ length: 200 }, () => ({ key: "a" })) }),
    ],
    ["a long key", framed(txnMethod, { compare: [{ key: "k".repeat(5_000) }] })],
  ] as const)("with %s is InvalidArgument", async ([, body]) => {
    const { client } = await serve(await memory());
    const refused = client.send(txnMethod.path, body);
    await expect(refused).rejects.toMatchObject({ status: "InvalidArgument" });
    expect(await client.get("a")).toBeUndefined();
  });

  test("that announces an oversized message is refused before the message arrives", async () => {
    const { client } = await serve(await memory());
    const stream = client.open(putMethod.path).resume();
    stream.write(Buffer.from("00ffffffff", "hex"));
    await expect(statusOf(stream)).rejects.toThrow("etcdserver: request is too large");
    await expect.poll(() => stream.closed).toBe(true);
  });

  test("on a watch ends it with InvalidArgument", async () => {
    const { client } = await serve(await memory());
    const watch = client.watch();
    watch.stream.write(Buffer.from("00000000020a63", "hex"));
    await expect(watch.next()).rejects.toMatchObject({ status: "InvalidArgument" });
  });

  test("that is not HTTP closes only its own connection", async () => {
    const { client, face } = await serve(await memory());
    for (const greeting of ["PING\r\n".repeat(10), "\x16\x03\x01 hello\r\n\r\n"]) {
      const socket = connect(Number(new URL(face.url).port), "127.0.0.1");
      socket.on("error", () => {}).resume();
      socket.write(greeting);
      await new Promise((resolve) => socket.once("close", resolve));
    }
    expect(await client.put("a", "1")).toBeGreaterThan(0);
  });
});

describe("memory", () => {
  test("holds a value of 3 MiB", async () => {
    const { client } = await serve(await memory());
    const value = "x".repeat(3 * megabyte);
    await client.put("large", value);
    expect((await client.text("large")) === value).toBe(true);
  });

  test("for requests that wait for the store is limited", async () => {
    const { store, intercept } = await interceptedStore();
    const { client } = await serve(store, {}, { maxWaitingBytes: 128 * 1024 });
    const thaw = Promise.withResolvers<void>();
    intercept((_ref, write) => thaw.promise.then(write));
    const value = Buffer.alloc(3 * 1024);
    const puts = Array.from({ length: 44 }, () => client.put("one", value));
    await expect(Promise.race(puts)).rejects.toThrow("etcdserver: too many requests");
    thaw.resolve();
    const results = await Promise.allSettled(puts);
    expect(results.filter(({ status }) => status === "fulfilled").length).toBeGreaterThan(40);
  });

  test("for history is limited, and a watcher that reads nothing is told that it was compacted", async () => {
    const { client, face } = await serve(await memory(), {}, { maxHistoryBytes: megabyte });
    const watch = connectTo(face.url).watch();
    watch.send({ create: everything });
    await watch.next();
    watch.stream.pause();
    const first = await client.put("a", "1");
    for (let index = 0; index < 60; index++) await client.put("a", "x".repeat(100_000));
    await expect(client.call(rangeMethod, { key: "a", revision: first })).rejects.toThrow(
      "required revision has been compacted",
    );
    watch.stream.resume();
    const revisions: number[] = [];
    let response = await watch.next();
    for (; !response.canceled; response = await watch.next())
      revisions.push(...response.events.map(({ kv }) => kv?.modRevision ?? 0));
    expect(response.compactRevision).toBeGreaterThan(first);
    expect(revisions).toEqual(revisions.map((_, index) => first + index));
  });

  test("for data is limited, and a full store still shrinks", async () => {
    const { client } = await serve(await memory(), { maxBytes: 10_000 });
    await client.put("a", "x".repeat(6_000));
    await expect(client.put("b", "x".repeat(2_000))).rejects.toThrow("database space exceeded");
    await client.put("a", "x");
    expect(await client.put("b", "x".repeat(2_000))).toBeGreaterThan(0);
  });
});

test("many cancelled calls do not close the connection", async () => {
  const { client } = await serve(await memory());
  for (let round = 0; round < 15; round++) {
    const streams = Array.from({ length: 100 }, () => client.watch().stream);
    await Promise.all(streams.map((stream) => once(stream, "response")));
    for (const stream of streams) stream.close(constants.NGHTTP2_CANCEL);
  }
  expect(await client.put("a", "1")).toBeGreaterThan(0);
});

describe("a lease", () => {
  test("deletes its keys when it expires, also after a restart", async () => {
    let now = Date.now();
    const store = await memory();
    const first = await serve(store, {}, { now: () => now });
    const { id } = await first.client.call(grantMethod, { ttl: 60 });
    await first.client.put("expires", "1", id);
    await first.client.put("released", "1", id);
    await first.client.put("released", "2");
    await first.face.close();

    now += 59_000;
    const { client } = await serve(store, {}, { now: () => now });
    await client.put("late", "1", id);
    expect(await client.text("expires")).toBe("1");
    now += 1_000;
    const keys = async () => (await client.call(rangeMethod, everything)).kvs.map(({ key }) => key);
    await expect.poll(keys).toEqual(["released"]);
    await expect(client.put("a", "1", id)).rejects.toThrow("requested lease not found");
  });
});

describe("kube-apiserver", () => {
  test("finds a version of the compactor's key even after the key has gone", async () => {
    const { client } = await serve(await memory());
    const key = "compact_rev_key";
    const { succeeded, responses } = await client.call(txnMethod, {
      compare: [{ key, target: compareTargets.version, version: 4 }],
      success: [{ put: { key } }],
      failure: [{ range: { key } }],
    });
    expect(succeeded).toBe(false);
    expect(responses[0]?.range?.kvs).toMatchObject([{ key, version: 0 }]);
  });

  test("can list at the compacted revision, but not watch from it", async () => {
    const { client } = await serve(await memory());
    await client.put("a", "1");
    const revision = await client.put("a", "2");
    await client.call(compactMethod, { revision });
    expect((await client.call(rangeMethod, { key: "a", revision })).count).toBe(1);
    const watch = client.watch();
    watch.send({ create: { key: "a", startRevision: revision } });
    expect(await watch.next()).toMatchObject({ created: true });
    expect(await watch.next()).toMatchObject({ canceled: true, compactRevision: revision });
  });

  test("gets progress only after the events before it", async () => {
    const { client } = await serve(await memory());
    const first = await client.put("a", "x".repeat(megabyte));
    await client.put("a", "y".repeat(megabyte));
    const last = await client.put("other", "1");
    const watch = client.watch();
    watch.send({ create: { key: "a", startRevision: first } });
    watch.send({ progress: {} });
    const responses = [await watch.next(), await watch.next(), await watch.next()];
    expect(responses.map(({ events }) => events.length)).toEqual([0, 1, 1]);
    expect(await watch.next()).toMatchObject({ watchId: -1, header: { revision: last } });
  });

  test("sees one member, whose version supports progress requests", async () => {
    const { client, face } = await serve(await memory());
    expect(await client.call(statusMethod, {})).toMatchObject({ version: "3.6.0" });
    const { members } = await client.call(memberListMethod, {});
    expect(members).toMatchObject([{ clientUrls: [face.url] }]);
  });
});

describe("an operator", () => {
  test("gets health and metrics from the same port", async () => {
    const { client, face } = await serve(await memory());
    await client.put("a", "1");
    for (const path of ["/readyz", "/livez"])
      expect(await (await fetch(`${face.url}${path}`)).text()).toBe("ok");
    expect(await (await fetch(`${face.url}/health`)).json()).toEqual({
      health: "true",
      reason: "",
    });
    expect(await (await fetch(`${face.url}/version`)).json()).toEqual({
      etcdserver: "3.6.0",
      etcdcluster: "3.6.0",
    });
    expect(await (await fetch(`${face.url}/metrics`)).text()).toContain(
      'engenho_requests_total{verb="Put",resource="etcd",code="OK"} 1',
    );
    const other = await fetch(`${face.url}/api`);
    expect([other.status, await other.text()]).toEqual([404, expect.stringContaining("etcd")]);
  });

  test("can delete a range of keys", async () => {
    const { client } = await serve(await memory());
    const inside = Array.from({ length: 70 }, (_, index) => `b${index}`).toSorted();
    for (const key of ["a", ...inside, "c"]) await client.put(key, "1");
    const response = await client.call(deleteMethod, { key: "b", rangeEnd: "c", prevKv: true });
    expect(response).toMatchObject({ deleted: 70, prevKvs: inside.map((key) => ({ key })) });
    const { kvs } = await client.call(rangeMethod, everything);
    expect(kvs).toMatchObject([{ key: "a" }, { key: "c" }]);
  });

  test("can log each call", async () => {
    const { client, lines } = await serve(await memory(), { logRequests: true });
    await client.get("a");
    expect(lines).toEqual([expect.stringMatching(/^Range \/etcdserverpb.KV\/Range OK [\d.]+ ms$/)]);
  });
});
