import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { buffer } from "node:stream/consumers";
import { expect, onTestFinished, test } from "vitest";
import { type AimingRelay, type Relay, startRelay } from "../src/stores/relay/relay.ts";

interface Echo {
  readonly relay: AimingRelay;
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
  const relay = (await startRelay({ host: "127.0.0.1", port, delayMs })) as AimingRelay;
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

test.each([
  ["nothing", ""],
  ["half", "one\ntwo\nthre"],
  ["some records", "one\ntwo\nthree\n"],
  ["all but the end", "one\ntwo\nthree\nfo"],
  ["everything", "one\ntwo\nthree\nfourteen.\n"],
] as const)("a client gets %s of a reply before a cut", async (arrives, expected) => {
  const { relay } = await relayToEcho();
  const socket = dial(relay);
  const striking = relay.aim({ direction: "reply", arrives, ending: "cut" }, 0);
  socket.write("one\ntwo\nthree\nfourteen.\n");
  expect(String(await buffer(socket))).toBe(expected);
  expect(await striking).toBe(true);
});

test("the rest of a request arrives after its client was cut off and has written again", async () => {
  const { relay, received, accepted } = await relayToEcho();
  void relay.aim({ direction: "request", arrives: "half", ending: "cut client" }, 0);
  expect(await send(dial(relay), "abcd")).toBeUndefined();
  await send(dial(relay), "newer");
  expect(accepted[0]?.destroyed).toBe(false);
  await relay.release();
  await expect.poll(() => received).toEqual(["ab", "newer", "cd"]);
  await expect.poll(() => accepted[0]?.destroyed).toBe(true);
});

test("a client learns only at the release that the server was cut off", async () => {
  const { relay, accepted } = await relayToEcho();
  const socket = dial(relay);
  void relay.aim({ direction: "reply", arrives: "nothing", ending: "cut server" }, 0);
  const reply = send(socket, "a");
  await expect.poll(() => accepted[0]?.destroyed).toBe(true);
  expect(socket.readyState).toBe("open");
  await relay.release();
  expect(await reply).toBeUndefined();
});

test("a held reply arrives before that of a later request", async () => {
  const { relay } = await relayToEcho();
  const socket = dial(relay);
  const striking = relay.aim({ direction: "reply", arrives: "nothing", ending: "hold" }, 0);
  socket.write("first");
  await striking;
  socket.write("second");
  await send(dial(relay), "elsewhere");
  expect(socket.bytesRead).toBe(0);
  await relay.release();
  expect(String(await buffer(socket.end()))).toBe("firstsecond");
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
