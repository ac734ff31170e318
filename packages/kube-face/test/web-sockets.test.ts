/** Watches over WebSockets, as the fabric8 client opens them. */

import { on, once } from "node:events";
import { type IncomingMessage, request } from "node:http";
import { text } from "node:stream/consumers";
import { expect, onTestFinished, test, vi } from "vitest";
import { type ClientOptions, WebSocket, WebSocketServer } from "ws";
import { certificate } from "./certificate.ts";
import { configMap, configMaps, serve } from "./support.ts";

const watchPath = `${configMaps}?allowWatchBookmarks=true&watch=true`;

function connect(url: string, options: ClientOptions): WebSocket {
  const client = new WebSocket(url, options).on("error", () => {});
  onTestFinished(() => client.terminate());
  return client;
}

/** The status of the handshake. */
function statusOf(url: string, options: ClientOptions): Promise<number | undefined> {
  return new Promise((resolve) => {
    connect(url, options)
      .once("upgrade", ({ statusCode }) => resolve(statusCode))
      .once("unexpected-response", (_, { statusCode }) => resolve(statusCode));
  });
}

test("each event is one text message, pings are answered, and the timeout closes normally", async () => {
  const { face, send } = await serve();
  await send("POST", configMaps, configMap("a", { large: "x".repeat(200_000) }));
  const client = connect(`${face.url}${watchPath}`, { origin: face.url });
  const messages = on(client, "message");
  const next = async () => {
    const [data, isBinary] = (await messages.next()).value as [Buffer, boolean];
    return { isBinary, ...(JSON.parse(data.toString()) as object) };
  };
  expect(await next()).toMatchObject({ isBinary: false, type: "ADDED" });
  await send("DELETE", `${configMaps}/a`);
  expect(await next()).toMatchObject({ isBinary: false, type: "DELETED" });
  client.ping();
  await once(client, "pong");
  const [code] = await once(connect(`${face.url}${watchPath}&timeoutSeconds=1`, {}), "close");
  expect(code).toBe(1_000);
  await Promise.all([once(client, "close"), face.close()]);
});

test.each([
  { origin: "https://example.com" },
  { origin: "http://127.0.0.1:1" },
  { origin: "null" },
  { origin: "http://example.com", headers: { host: "example.com" } },
])("a page of another site is refused: %j", async (options) => {
  const { face } = await serve();
  expect(await statusOf(`${face.url}${watchPath}`, options)).toBe(403);
});

test("a refused watch is not started", async () => {
  const { face } = await serve();
  using upgrade = vi.spyOn(WebSocketServer.prototype, "handleUpgrade");
  expect(await statusOf(`${face.url}${watchPath}`, { origin: "https://example.com" })).toBe(403);
  expect(await statusOf(`${face.url}${watchPath}`, {})).toBe(101);
  expect(upgrade).toHaveBeenCalledOnce();
});

test("over TLS a watch needs the token, and a refusal is an ordinary response", async () => {
  const tls = certificate();
  const { face } = await serve({ tls, token: "secret" });
  const anonymous = { ca: tls.cert, origin: face.url };
  const options = { ...anonymous, headers: { authorization: "Bearer secret" } };
  expect(await statusOf(`${face.url}${watchPath}`, anonymous)).toBe(401);
  expect(await statusOf(`${face.url}${watchPath}`, options)).toBe(101);
  expect(await statusOf(`${face.url}${watchPath}&fieldSelector=a`, options)).toBe(400);
  expect(await statusOf(`${face.url}/api/v1/nonsense?watch=true`, options)).toBe(404);
});

test("a request that offers another upgrade keeps its body", async () => {
  const { face } = await serve();
  const headers = { connection: "Upgrade, HTTP2-Settings", upgrade: "h2c", "http2-settings": "" };
  const sent = request(`${face.url}${configMaps}`, { method: "POST", headers });
  const [response] = (await once(sent.end(JSON.stringify(configMap("a"))), "response")) as [
    IncomingMessage,
  ];
  expect(JSON.parse(await text(response))).toMatchObject({ metadata: { name: "a" } });
});
