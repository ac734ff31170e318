import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { buffer } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { type Relay, startRelay } from "../src/fixtures/relay/relay.ts";

interface Echo {
  readonly relay: Relay;
  readonly received: string[];
  readonly accepted: Socket[];
}

async function relayToEcho(delayMs = 0): Promise<Echo> {
  const received: string[] = [];
  const accepted: Socket[] = [];
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    accepted.push(socket);
    socket.on("data", (bytes) => received.push(String(bytes)));
    socket.on("error", () => socket.destroy());
    socket.pipe(socket);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const relay = await startRelay({ host: "127.0.0.1", port, delayMs });
  onTestFinished(async () => {
    await relay.close();
    server.close();
  });
  return { relay, received, accepted };
}

function dial({ host, port }: Relay): Socket {
  const socket = connect({ host, port });
  return socket.on("error", () => socket.destroy());
}

/** The reply, or undefined if the connection closes without one. */
function send(socket: Socket, request: string): Promise<string | undefined> {
  socket.write(request);
  return new Promise((resolve) => {
    socket.once("data", (bytes) => resolve(String(bytes)));
    socket.once("close", () => resolve(undefined));
  });
}

test.each([0, 3])("with a delay of %i ms, every byte arrives before the end", async (delayMs) => {
  const { relay } = await relayToEcho(delayMs);
  const sent = randomBytes(12 * 2 ** 20);
  const echoed = await buffer(dial(relay).end(sent));
  expect(echoed.equals(sent)).toBe(true);
  await expect.poll(() => relay.connections).toBe(0);
});

test("the delay applies in each direction, and a shorter one does not reorder data", async () => {
  const { relay, received } = await relayToEcho(30);
  const socket = dial(relay);
  const start = performance.now();
  await send(socket, "a");
  expect(performance.now() - start).toBeGreaterThanOrEqual(60);

  socket.write("b");
  await new Promise((resolve) => setTimeout(resolve, 5));
  relay.delay(0);
  socket.write("c");
  await expect.poll(() => received.join("")).toBe("abc");
});

test("after a cut, a client can reconnect", async () => {
  const { relay } = await relayToEcho();
  const socket = dial(relay);
  await send(socket, "a");
  relay.cut();
  expect(await send(socket, "b")).toBeUndefined();
  expect(await send(dial(relay), "c")).toBe("c");
});

test("nothing reaches the server between block and restore", async () => {
  const { relay, received } = await relayToEcho();
  relay.block();
  expect(await send(dial(relay), "a")).toBeUndefined();
  relay.restore();
  expect(await send(dial(relay), "b")).toBe("b");
  expect(received).toEqual(["b"]);
});

test("only the server sees a silent connection close", async () => {
  const { relay, received, accepted } = await relayToEcho();
  const socket = dial(relay);
  await send(socket, "a");
  relay.silence();
  socket.write("lost");
  await expect.poll(() => accepted[0]?.destroyed).toBe(true);
  expect(await send(dial(relay), "b")).toBe("b");
  expect(received).toEqual(["a", "b"]);
  expect(socket.readyState).toBe("open");
});

test("a dropped reply is one that the server has sent", async () => {
  const { relay, received } = await relayToEcho();
  const socket = dial(relay);
  const dropped = relay.dropReply(1);
  expect(await send(socket, "begin")).toBe("begin");
  expect(await send(socket, "commit")).toBeUndefined();
  expect(await dropped).toBe(true);
  expect(received).toEqual(["begin", "commit"]);
  expect(await send(dial(relay), "again")).toBe("again");
});

test("restore cancels a drop", async () => {
  const { relay } = await relayToEcho();
  const dropped = relay.dropReply();
  relay.restore();
  expect(await dropped).toBe(false);
  expect(await send(dial(relay), "a")).toBe("a");
});

test("a client is disconnected if the server is down", async () => {
  const { relay: stopped } = await relayToEcho();
  const relay = await startRelay(stopped);
  onTestFinished(() => relay.close());
  await stopped.close();
  expect(await send(dial(relay), "a")).toBeUndefined();
});
