/**
 * An HTTP proxy in front of a real Nomad, for failures that need exact timing and for the rules of
 * later versions.
 */

import { once } from "node:events";
import { createServer, type IncomingMessage, request, type ServerResponse } from "node:http";
import type { AddressInfo, Server } from "node:net";
import { pipeline } from "node:stream";
import { text } from "node:stream/consumers";
import { onTestFinished } from "vitest";

/**
 * Sees each request first. The request is forwarded afterwards unless this has begun a response.
 */
export type Intercept = (call: string, response: ServerResponse, body: string) => unknown;

/** Returns the proxy's address. `call` has the form `GET /v1/jobs?…`. */
export async function startProxy(target: string, intercept: Intercept): Promise<string> {
  const handle = async (incoming: IncomingMessage, response: ServerResponse): Promise<void> => {
    const { method, url, headers } = incoming;
    const body = await text(incoming).catch(() => "");
    await intercept(`${method} ${url}`, response, body);
    if (response.headersSent || response.destroyed) return;
    const forwarded = request(`${target}${url}`, { method, headers, agent: false }, (answer) => {
      response.writeHead(answer.statusCode ?? 0, { ...answer.headers, connection: "keep-alive" });
      // An intercept can lose the response by destroying it in `writeHead`.
      if (response.destroyed) forwarded.destroy();
      else pipeline(answer, response, () => forwarded.destroy());
    });
    forwarded.on("error", () => response.destroy());
    response.once("close", () => forwarded.method === "GET" && forwarded.destroy());
    forwarded.end(body);
  };
  const proxy = createServer((incoming, response) => void handle(incoming, response));
  proxy.keepAliveTimeout = 0;
  return `http://${await listen(proxy)}`;
}

/** Listens on the loopback address until the test ends, and returns the host and port. */
export async function listen(listener: Server): Promise<string> {
  await once(listener.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void listener.close());
  return `127.0.0.1:${(listener.address() as AddressInfo).port}`;
}
