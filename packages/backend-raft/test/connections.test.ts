/** Tracking one handle's sockets among those of other handles. */

/* oxlint-disable eslint/no-underscore-dangle -- the name of grpc-js's hook for custom credentials */

import { once } from "node:events";
import { type AddressInfo, connect, createServer } from "node:net";
import { credentials } from "@grpc/grpc-js";
import { expect, onTestFinished, test } from "vitest";
import { Connections } from "../src/etcd/connections.ts";

test("closing a handle while it connects destroys its own socket and no other", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const own = credentials.createInsecure();
  const connections = new Connections(own, 5_000);
  const target = { scheme: "dns", path: `127.0.0.1:${port}` };
  // Mimic grpc-js, which creates the socket once the credentials are ready.
  await own._createSecureConnector(target, {}).waitForReady();
  const [first, other] = [connect(port, "127.0.0.1"), connect(port, "127.0.0.1")];
  onTestFinished(() => void other.destroy());
  void connections.close();
  await Promise.all([once(first, "close"), once(other, "connect")]);
  expect([first.destroyed, other.destroyed]).toEqual([true, false]);
});

test("many handles connecting at once add only one listener to each socket", async () => {
  const server = createServer().listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const target = { scheme: "dns", path: `127.0.0.1:${port}` };
  await Promise.all(
    Array.from({ length: 12 }, async () => {
      const own = credentials.createInsecure();
      const connections = new Connections(own, 5_000);
      onTestFinished(() => connections.close());
      await own._createSecureConnector(target, {}).waitForReady();
    }),
  );
  const socket = connect(port, "127.0.0.1");
  onTestFinished(() => void socket.destroy());
  expect(socket.listenerCount("connectionAttempt")).toBe(1);
});

test("refuses a grpc-js that lacks the private hook for tracking sockets", () => {
  const withoutHook = Object.assign(credentials.createInsecure(), {
    _createSecureConnector: undefined,
  });
  expect(() => new Connections(withoutHook, 5_000)).toThrow(
    expect.objectContaining({ code: "unsupported", retryable: false }),
  );
});
