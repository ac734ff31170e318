import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, test } from "vitest";
import { withFetchRequests } from "../src/stores/leaks/fetch-requests.ts";

/** From RFC 6455. */
const acceptSuffix = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";

test("the handshake of a WebSocket is no request of fetch", async () => {
  await using server = createServer((_, response) => response.end());
  server.on("upgrade", ({ headers }, socket) => {
    const hash = createHash("sha1").update(headers["sec-websocket-key"] + acceptSuffix);
    socket.write("HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n");
    socket.end(`Connection: Upgrade\r\nSec-WebSocket-Accept: ${hash.digest("base64")}\r\n\r\n`);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  await withFetchRequests(async (requests) => {
    await once(new WebSocket(`ws://${host}/rpc`), "open");
    await (await fetch(`http://${host}/keys`)).text();
    expect(requests.map(({ path }) => path)).toEqual(["/keys"]);
  });
});
