/** HTTP/2 connections to one server: one carries a hundred requests and watches, and a new one follows where it is full or gone. */

import { once } from "node:events";
import * as http2 from "node:http2";
import { BackendError } from "@engenho/sdk";
import type { Access } from "../access/access.ts";

/** A connection that answers no ping for this long is dead. */
const pingMs = 7_500;

/** Opens connections when they are needed. */
export class Connections {
  readonly #access: Access;
  readonly #timeoutMs: number;
  readonly #open = new Map<http2.ClientHttp2Session, { streams: number }>();
  /** Shared by all callers that wait for a connection. */
  #opening: Promise<void> | undefined;
  #isClosed = false;

  constructor(access: Access, timeoutMs: number) {
    this.#access = access;
    this.#timeoutMs = Math.ceil(timeoutMs);
  }

  /** Begins a request. Rejects with a BackendError of outcome `none`: nothing was sent. */
  async request(headers: http2.OutgoingHttpHeaders): Promise<http2.ClientHttp2Stream> {
    while (!this.#isClosed) {
      for (const [session, use] of this.#open) {
        // A stream beyond the limit waits for another one to end, which watches never do.
        const limit = session.remoteSettings?.maxConcurrentStreams || 1;
        if (session.closed || session.destroyed || use.streams >= limit) continue;
        // By default Node sends a DELETE without its body.
        const stream = session.request(headers, { endStream: headers[":method"] === "GET" });
        use.streams++;
        return stream.once("close", () => use.streams--);
      }
      await (this.#opening ??= this.#connect().finally(() => (this.#opening = undefined)));
    }
    throw new BackendError("closed", "the backend was closed");
  }

  /** Ends every connection, and what is under way on it. */
  close(): void {
    this.#isClosed = true;
    for (const session of this.#open.keys()) session.destroy();
  }

  async #connect(): Promise<void> {
    const { server } = this.#access;
    // Node's windows hold 64 KiB: over a network, a list would take a round trip for each.
    const settings = { initialWindowSize: 4 * 2 ** 20 };
    const session = http2.connect(server.origin, { ...(await this.#access.tls()), settings });
    // Later errors end the streams, which report them.
    session.on("error", () => {});
    session.once("close", () => session.emit("error", new Error("the connection was closed")));
    try {
      await once(session, "remoteSettings", { signal: AbortSignal.timeout(this.#timeoutMs) });
      session.setLocalWindowSize(2 ** 26);
    } catch (cause) {
      session.destroy();
      const reason = `no kube-apiserver can be reached at ${server.host}: ${(cause as Error).message}`;
      throw new BackendError("unavailable", reason, { outcome: "none", cause });
    }
    this.#open.set(session, { streams: 0 });
    let isAwaited = false;
    const pinging = setInterval(() => {
      if (isAwaited) session.destroy(new Error("it answers no ping"));
      else if (!session.destroyed) isAwaited = session.ping(() => (isAwaited = false));
    }, pingMs).unref();
    session.once("close", () => {
      clearInterval(pinging);
      this.#open.delete(session);
    });
    if (this.#isClosed) session.destroy();
  }
}
