/** Requests that stop halfway or arrive late. */

import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import type { Postgres } from "@engenho/testbed";
import { Client } from "pg";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { Connection } from "../src/client/connection.ts";
import { StoreReader } from "../src/store-reader.ts";
import { names, open, patiently, put, ref, server, start } from "./support.ts";

/** The length of the protocol's Sync message, which ends a request. */
const syncBytes = 5;

describe.skipIf(server === undefined)("on a real PostgreSQL", () => {
  let database: Postgres;
  beforeAll(async () => void (database = await start()));
  afterAll(() => database.close());

  /** A proxy that keeps the first write, and leaves the server's side of its connection open. */
  async function holdFirstWrite() {
    const held = Promise.withResolvers<{ request: Buffer; client: Socket; upstream: Socket }>();
    let isHolding = false;
    const proxy = createServer((client) => {
      const upstream = connect(database.port, "127.0.0.1");
      for (const socket of [client, upstream]) socket.on("error", () => {});
      upstream.on("data", (reply) => client.write(reply));
      client.on("data", (request: Buffer) => {
        if (isHolding || !request.includes("CALL ")) {
          upstream.write(request);
          return;
        }
        isHolding = true;
        held.resolve({ request, client, upstream });
      });
    });
    await once(proxy.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void proxy.close());
    const { port } = proxy.address() as AddressInfo;
    return { address: `${database.address}?port=${port}&timeout=60s`, held: held.promise };
  }

  test("a client that vanishes before the end of its request blocks no writer", async () => {
    const { address, held } = await holdFirstWrite();
    const failed = put(await open(`${address}&store=vanished`), "a").catch(
      (error: unknown) => error,
    );
    const { request, client, upstream } = await held;
    upstream.write(request.subarray(0, -syncBytes));
    const other = await open(`${database.address}?store=vanished`);
    await expect.poll(() => names(other), patiently).toEqual(["a"]);
    await put(other, "b");
    client.destroy();
    expect(await failed).toMatchObject({ outcome: "unknown" });
  });

  test("a create that arrives late does not bring back a deleted resource", async () => {
    const { address, held } = await holdFirstWrite();
    const failed = put(await open(`${address}&store=late`), "a").catch((error: unknown) => error);
    const { request, client, upstream } = await held;
    client.destroy();
    expect(await failed).toMatchObject({ outcome: "unknown" });
    const other = await open(`${database.address}?store=late`);
    await put(other, "a");
    await other.delete(ref("a"));
    upstream.write(request);
    await once(upstream, "data");
    expect(await names(other)).toEqual([]);
  });

  test("a request that may still commit holds up reads in a read-only database", async () => {
    await database.sql("CREATE DATABASE frozen");
    const { address, held } = await holdFirstWrite();
    const store = await open(`${address}&dbname=frozen`);
    const failed = put(store, "a").catch((error: unknown) => error);
    const { request, client, upstream } = await held;
    await database.sql("ALTER DATABASE frozen SET default_transaction_read_only = on");
    client.destroy();
    expect(await failed).toMatchObject({ outcome: "unknown" });
    await expect(names(store)).rejects.toMatchObject({ code: "unavailable" });
    upstream.end(request);
    await expect.poll(() => names(store), patiently).toEqual(["a"]);
  });

  test("a write that cannot get the lock leaves no server process waiting", async () => {
    const store = await open(`${database.address}?store=locked`);
    const administrator = new Client(database.address);
    await administrator.connect();
    onTestFinished(() => administrator.end());
    await administrator.query("BEGIN; SELECT FROM engenho.engenho_stores FOR UPDATE");
    await expect(put(store, "a")).rejects.toMatchObject({ code: "unavailable" });
    expect(await database.sql("SELECT count(*) FROM pg_locks WHERE NOT granted")).toBe("0");
    await administrator.query("ROLLBACK");
    expect(await names(store)).toEqual([]);
  });

  test("a handle catches up over a link on which large replies never arrive", async () => {
    let cuts = 0;
    const proxy = createServer({ noDelay: true }, (client) => {
      const upstream = connect(database.port, "127.0.0.1");
      for (const socket of [client, upstream]) socket.on("error", () => {});
      let replyBytes = 0;
      client.on("data", () => (replyBytes = 0)).pipe(upstream);
      upstream.on("data", (reply: Buffer) => {
        replyBytes += reply.length;
        if (replyBytes < 100_000) {
          client.write(reply);
          return;
        }
        cuts++;
        for (const socket of [client, upstream]) socket.destroy();
      });
    });
    await once(proxy.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void proxy.close());
    const { port } = proxy.address() as AddressInfo;
    const address = `${database.address}?store=slow&timeout=60s`;
    const writer = await open(address);
    const store = await open(`${address}&port=${port}&listen=false&poll=1h`);
    for (let index = 0; index < 10; index++) await put(writer, `n${index}`, "x".repeat(10_000));
    expect(await names(store)).toHaveLength(10);
    expect(cuts).toBeGreaterThan(0);
  });

  test("a burst takes one page if each reply takes seconds", async () => {
    const address = `${database.address}?store=busy&timeout=60s&listen=false&poll=1h`;
    const [writer, store] = [await open(address), await open(address)];
    for (let index = 0; index < 10; index++) await put(writer, `n${index}`, "x".repeat(50_000));
    await writer.close();
    const queries = vi.spyOn(Connection.prototype, "query");
    const pages = vi.spyOn(StoreReader.prototype, "readAfter");
    const began = performance.now();
    vi.spyOn(performance, "now").mockImplementation(
      () => began + 3_000 * queries.mock.calls.length,
    );
    onTestFinished(() => void vi.restoreAllMocks());
    expect(await names(store)).toHaveLength(10);
    expect(pages).toHaveBeenCalledOnce();
  });
});
