/** Sends requests to a kube-apiserver. */

import { type ClientHttp2Stream, constants, type IncomingHttpHeaders } from "node:http2";
import { setTimeout as sleep } from "node:timers/promises";
import { BackendError } from "@engenho/sdk";
import type { Access } from "../access/access.ts";
import { Connections } from "./connections.ts";

export interface ApiRequest {
  readonly method?: "GET" | "POST" | "PATCH" | "DELETE";
  /** From `/api` or `/apis` on, with its query. */
  readonly path: string;
  readonly body?: string;
  readonly headers?: Readonly<Record<string, string>>;
  /** For reads: a write that is under way goes on. */
  readonly signal?: AbortSignal | undefined;
  /** For watches: receives a successful answer line by line, without a time limit. What it throws ends the request. */
  readonly onLine?: (line: string) => void;
}

export interface ApiAnswer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly text: string;
}

/** One server, with one user's credentials. */
export class ApiClient {
  readonly host: string;
  readonly #access: Access;
  readonly #connections: Connections;
  readonly #timeoutMs: number;

  constructor(access: Access, timeoutMs: number) {
    this.host = access.server.host;
    this.#access = access;
    this.#connections = new Connections(access, timeoutMs);
    this.#timeoutMs = timeoutMs;
  }

  /**
   * The server's answer, whatever its status. A 429 is retried after its `Retry-After`, a 401 once with fresh credentials.
   *
   * @throws BackendError `unavailable` or `timeout`: with outcome `none` only where nothing can have been written.
   */
  async ask(request: ApiRequest): Promise<ApiAnswer> {
    // Before the time runs: a plugin may wait for a person to log in.
    let authorization = await this.#access.authorization(false);
    const end = performance.now() + this.#timeoutMs;
    for (let isRenewed = false; ;) {
      const stream = await this.#connections.request({
        ":method": request.method ?? "GET",
        ":path": this.#access.server.pathname.replace(/\/$/, "") + request.path,
        accept: "application/json",
        "user-agent": "engenho",
        authorization,
        ...(request.body !== undefined && { "content-type": "application/json" }),
        ...request.headers,
      });
      const { session } = stream;
      const answer = await this.#exchange(stream, request, Math.max(end - performance.now(), 0));
      if (answer.status === 401 && !isRenewed) {
        isRenewed = true;
        authorization = await this.#access.authorization(true);
        // Only a new connection can present a renewed certificate.
        if (authorization === undefined) session?.close();
        continue;
      }
      const pauseMs = 1_000 * (Number(answer.headers["retry-after"]) || 0.1);
      if (answer.status !== 429 || performance.now() + pauseMs >= end) return answer;
      await sleep(pauseMs, undefined, { signal: request.signal });
    }
  }

  /** Ends whatever is under way. */
  close(): void {
    this.#connections.close();
  }

  #exchange(stream: ClientHttp2Stream, request: ApiRequest, leftMs: number): Promise<ApiAnswer> {
    const { signal, method = "GET", onLine } = request;
    const { promise, resolve, reject } = Promise.withResolvers<ApiAnswer>();
    const outcome = method === "GET" ? "none" : "unknown";
    const answer = { status: 0, headers: {}, text: "" };
    const fail = (error: unknown): void => {
      reject(error);
      stream.removeAllListeners("data");
      // A stream whose connection has gone would throw.
      if (stream.session?.destroyed === false) stream.close(constants.NGHTTP2_CANCEL);
    };
    const late = `the kube-apiserver at ${this.host} did not answer within ${this.#timeoutMs} ms`;
    const timer = setTimeout(() => fail(new BackendError("timeout", late, { outcome })), leftMs);
    const abort = (): void => fail(signal?.reason);
    signal?.addEventListener("abort", abort);
    stream.on("response", (headers) => {
      Object.assign(answer, { status: headers[":status"], headers });
      if (onLine !== undefined && answer.status === 200) clearTimeout(timer);
    });
    stream.setEncoding("utf8").on("data", (chunk: string) => {
      answer.text += chunk;
      if (onLine === undefined || answer.status !== 200 || !chunk.includes("\n")) return;
      const lines = answer.text.split("\n");
      answer.text = lines.pop() ?? "";
      try {
        for (const line of lines) onLine(line);
      } catch (error) {
        fail(error);
      }
    });
    // A broken connection ends its streams too, with a code.
    stream.on("end", () => answer.status !== 0 && !stream.rstCode && resolve(answer));
    stream.on("error", () => {});
    stream.on("close", () => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", abort);
      const { rstCode, readableEnded, errored: cause } = stream;
      if (answer.status !== 0 && !rstCode && readableEnded) return;
      // The server has not looked at the request, as when it is about to stop.
      if (rstCode === constants.NGHTTP2_REFUSED_STREAM) return resolve({ ...answer, status: 429 });
      const reason = `the connection to the kube-apiserver at ${this.host} was lost: ${cause?.message ?? "it was closed"}`;
      reject(new BackendError("unavailable", reason, { outcome, cause }));
    });
    stream.end(request.body);
    if (signal?.aborted === true) abort();
    return promise;
  }
}
