/** Connections on which Node's HTTP/2 server throws. vitest fails on an uncaught error. */

import { once } from "node:events";
import { createServer as createHttp2Server } from "node:http2";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { expect, test } from "vitest";
import { giveToHttp2 } from "../src/server/first-bytes.ts";
import { memory, serve } from "./support.ts";

const preface = Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
const settings = Buffer.from("000000040000000000", "hex");
const goAwayWithError = Buffer.from("0000080700000000000000000000000002", "hex");

function literal(text: string): Buffer {
  return Buffer.concat([Buffer.of(text.length), Buffer.from(text)]);
}

test("a watch that ends in the same read as it began leaves the face running", async () => {
  const { face, client } = await serve(await memory());
  const fields = Object.entries({
    ":method": "POST",
    ":scheme": "http",
    ":authority": "localhost",
    ":path": "/etcdserverpb.Watch/Watch",
    "content-type": "application/grpc",
  });
  const block = Buffer.concat(
    fields.flatMap(([name, value]) => [Buffer.of(0), literal(name), literal(value)]),
  );
  const headers = Buffer.concat([Buffer.of(0, 0, block.length, 1, 4, 0, 0, 0, 1), block]);
  const socket = connect(Number(new URL(face.url).port), "127.0.0.1").on("error", () => {});
  socket.resume().write(Buffer.concat([preface, settings, headers, goAwayWithError]));
  await new Promise((resolve) => socket.on("close", resolve));
  expect(await client.put("a", "1")).toBeGreaterThan(0);
});

test("a waiting connection may have sent more after the chunk that ends it", async () => {
  await using server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const client = connect((server.address() as AddressInfo).port, "127.0.0.1").on("error", () => {});
  const [socket] = (await once(server, "connection")) as [Socket];
  for (const chunk of [Buffer.concat([preface, settings, goAwayWithError]), settings]) {
    const before = socket.readableLength;
    client.write(chunk);
    await expect.poll(() => socket.readableLength).toBe(before + chunk.length);
  }
  giveToHttp2(createHttp2Server(), socket);
  await new Promise((resolve) => client.resume().on("close", resolve));
  expect(socket.readableLength).toBe(0);
});
