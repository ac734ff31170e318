/**
 * An HTTP/2 proxy in front of a real kube-apiserver that can answer some requests itself, or stop
 * passing watch events.
 */

import { once } from "node:events";
import {
  connect,
  createSecureServer,
  type IncomingHttpHeaders,
  type ServerHttp2Stream,
} from "node:http2";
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

/** Whether a request changes the cluster. */
export function isWrite(path: string, method: string): boolean {
  return method !== "GET" && !path.includes("dryRun=");
}

export interface Reply {
  readonly status: number;
  readonly text: string;
  readonly headers?: Readonly<Record<string, string>>;
}

type Interception = Reply | "silence" | undefined;

/**
 * @param intercept Returns the reply to a path and query, or undefined to forward the request. With
 *   a promise, the request waits.
 */
export async function startProxy(
  plane: ControlPlane,
  intercept?: (path: string, method: string) => Interception | Promise<Interception>,
): Promise<Proxy> {
  const own = await certificate();
  const upstream = connect(plane.endpoint, { ca: plane.ca });
  const server = createSecureServer(own);
  const sessions = new Set<unknown>();
  let silenced = new Set<unknown>();
  server.on("session", (session) => sessions.add(session));
  const answer = async (stream: ServerHttp2Stream, headers: IncomingHttpHeaders): Promise<void> => {
    // Either side may cancel a request.
    stream.on("error", () => {});
    const reply = await intercept?.(headers[":path"] ?? "", headers[":method"] ?? "");
    if (stream.destroyed || upstream.destroyed) return;
    if (reply !== undefined) {
      stream.resume();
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
    request.on("error", () => {});
  };
  server.on("stream", (stream: ServerHttp2Stream, headers) => void answer(stream, headers));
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
