/**
 * An HTTP/2 proxy in front of a real kube-apiserver that can answer some requests itself, or stop
 * passing watch events.
 */

import { once } from "node:events";
import { connect, createSecureServer, type ServerHttp2Stream } from "node:http2";
import type { AddressInfo } from "node:net";
import type { ControlPlane } from "@engenho/testbed";
import { onTestFinished } from "vitest";
import { certificate } from "./certificate.ts";

export interface Proxy {
  readonly access: { endpoint: string; bearerToken: string; tls: { ca: string } };
  /**
   * From now on, watches on the connections that exist get no events. Pings and other requests
   * still work.
   */
  silence(): void;
}

export interface Reply {
  readonly status: number;
  readonly text: string;
  readonly headers?: Readonly<Record<string, string>>;
}

/** @param intercept Returns the reply to a path and query, or undefined to forward the request. */
export async function startProxy(
  plane: ControlPlane,
  intercept?: (path: string) => Reply | "silence" | undefined,
): Promise<Proxy> {
  const own = await certificate();
  const upstream = connect(plane.endpoint, { ca: plane.ca });
  const server = createSecureServer(own);
  const sessions = new Set<unknown>();
  let silenced = new Set<unknown>();
  server.on("session", (session) => sessions.add(session));
  server.on("stream", (stream: ServerHttp2Stream, headers) => {
    const reply = intercept?.(headers[":path"] ?? "");
    if (reply !== undefined) {
      stream.on("error", () => {}).resume();
      if (reply === "silence") return;
      stream.respond({ ":status": reply.status, ...reply.headers });
      stream.end(reply.text);
      return;
    }
    const { session } = stream;
    const isWatch = headers[":path"]?.includes("watch=1") === true;
    const request = upstream.request(headers, { endStream: false });
    stream.pipe(request);
    request.on("response", (response) => {
      if (stream.destroyed) return;
      stream.respond(response);
      // Not earlier: a response without a body can end before its headers are reported.
      request.on("data", (chunk: Buffer) => {
        if (!(isWatch && silenced.has(session))) stream.write(chunk);
      });
      request.on("end", () => stream.end());
    });
    stream.on("close", () => request.close());
    // Either side may cancel a request.
    for (const side of [stream, request]) side.on("error", () => {});
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    upstream.destroy();
    server.close();
  });
  const endpoint = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return {
    access: { endpoint, bearerToken: plane.token, tls: { ca: own.cert } },
    silence() {
      silenced = new Set(sessions);
    },
  };
}
