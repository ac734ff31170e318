/** The check of a connection's owner, on real sockets. The reads of Linux's tables are counted. */

import { once } from "node:events";
import { readFile } from "node:fs/promises";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { isOwnUserOrRoot } from "../../src/internal/local-users/own-user.ts";
import { ownerOf } from "../../src/internal/local-users/socket-tables.ts";

vi.mock("node:fs/promises", { spy: true });

const reads = vi.mocked(readFile);
beforeEach(() => void reads.mockClear());

async function connection(host = "127.0.0.1", options: object = {}) {
  const server = createServer({ allowHalfOpen: true }).listen(0, host);
  await once(server, "listening");
  const client = connect({ host, port: (server.address() as AddressInfo).port, ...options });
  const [[socket]] = await Promise.all([once(server, "connection"), once(client, "connect")]);
  server.close();
  onTestFinished(() => {
    client.destroy();
    socket.destroy();
  });
  return { client, socket: socket as Socket };
}

describe.runIf(process.platform === "linux")("the owner of a connection", () => {
  test.for([
    ["127.0.0.1", {}],
    ["127.0.0.1", { localAddress: "127.1.2.3" }],
    ["127.0.0.1", { host: "::ffff:127.0.0.1" }],
    ["::1", {}],
  ] as const)("is found on %s from %o", async ([host, options]) => {
    expect(await isOwnUserOrRoot((await connection(host, options)).socket)).toBe(true);
  });

  test("is still known after the client has finished sending", async () => {
    const { client, socket } = await connection();
    client.end();
    await once(socket.resume(), "end");
    expect(await isOwnUserOrRoot(socket)).toBe(true);
  });

  test("is not root once the client has closed its socket", async () => {
    const { client, socket } = await connection();
    client.destroy();
    await once(socket.resume(), "end");
    expect(await isOwnUserOrRoot(socket)).toBe(false);
  });

  test("is not that of a connection with the same ports and another address", async () => {
    const { socket } = await connection();
    const client = { address: "127.0.0.2", port: socket.remotePort ?? 0 };
    const server = { address: "127.0.0.1", port: socket.localPort ?? 0 };
    expect(await ownerOf(client, server)).toBeUndefined();
  });

  test("does not count if the connection broke during the lookup", async () => {
    const { socket } = await connection();
    reads.mockResolvedValueOnce(await readFile("/proc/self/net/tcp", "latin1"));
    const verdict = isOwnUserOrRoot(socket);
    socket.destroy();
    expect(await verdict).toBe(false);
  });

  test("is looked up once, in a read that waiting connections share", async () => {
    const all = await Promise.all(Array.from({ length: 20 }, () => connection()));
    const table = await readFile("/proc/self/net/tcp", "latin1");
    // A row that this read has skipped would cost another.
    const again = await readFile("/proc/self/net/tcp", "latin1");
    reads.mockClear().mockResolvedValueOnce(table + again);
    for (let round = 0; round < 2; round++)
      expect(await Promise.all(all.map(({ socket }) => isOwnUserOrRoot(socket)))).not.toContain(
        false,
      );
    expect(reads).toHaveBeenCalledTimes(1);
  });

  test("is found if a read has skipped its row", async () => {
    const { socket } = await connection();
    reads.mockResolvedValueOnce("");
    expect(await isOwnUserOrRoot(socket)).toBe(true);
  });

  test("is unknown if the table cannot be read, and the connection is closed", async () => {
    const { socket } = await connection();
    reads.mockRejectedValueOnce(Object.assign(new Error("too many files"), { code: "EMFILE" }));
    expect(await isOwnUserOrRoot(socket)).toBe(false);
    expect(socket.destroyed).toBe(true);
  });
});
