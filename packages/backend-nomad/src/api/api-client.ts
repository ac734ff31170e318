/** Asks Nomad's HTTP API. */

import { once, setMaxListeners } from "node:events";
import { Agent, type ClientRequest, type IncomingMessage, request as askHttp } from "node:http";
import { Agent as TlsAgent, request as askHttps } from "node:https";
import { setTimeout as sleep } from "node:timers/promises";
import { BackendError } from "@engenho/sdk";
import type { NomadBackendOptions } from "../nomad-options.ts";
import { apiError, parseAnswer } from "./api-error.ts";

/** What is asked. */
export interface ApiRequest {
  /** Default `GET`. */
  readonly method?: "GET" | "POST";
  /** Behind `/v1/`. */
  readonly path: string;
  readonly query?: Readonly<Record<string, string>>;
  /** JSON data. */
  readonly body?: unknown;
  /** For reads: a write that is under way goes on. */
  readonly signal?: AbortSignal | undefined;
}

/** What was answered. */
export interface ApiAnswer {
  readonly status: number;
  readonly text: string;
  /** `X-Nomad-Index`: of the last write to what was asked for. */
  readonly index: number;
}

type TlsTexts = Readonly<Partial<Record<"ca" | "cert" | "key", Buffer>>>;

/** A server takes 100 connections from one address. */
const mostConnections = 32;
/** Heartbeats come more often than that. */
const silenceMs = 60_000;
/** Before a server that has too much to do is asked again. */
const busyPauseMs = 200;

/** One server, and who we are there. */
export class ApiClient {
  readonly #server: URL;
  readonly #region: string | undefined;
  readonly #headers: Readonly<Record<string, string>>;
  readonly #tls: TlsTexts;
  readonly #agent: Agent;
  readonly #timeoutMs: number;
  readonly #ending = new AbortController();

  constructor({ address, token, region, tls }: NomadBackendOptions, timeoutMs: number) {
    this.#server = new URL(address);
    this.#region = region;
    this.#headers = token === undefined ? {} : { "x-nomad-token": token };
    const texts = Object.entries(tls ?? {}).map(([name, pem]) => [name, pem && Buffer.from(pem)]);
    this.#tls = Object.fromEntries(texts) as TlsTexts;
    const settings = { keepAlive: true, maxSockets: mostConnections };
    this.#agent = this.#isTls ? new TlsAgent({ ...settings, ...this.#tls }) : new Agent(settings);
    this.#timeoutMs = timeoutMs;
    setMaxListeners(0, this.#ending.signal);
  }

  /** Where the server is, for people. */
  get host(): string {
    return this.#server.host;
  }

  get #isTls(): boolean {
    return this.#server.protocol === "https:";
  }

  /**
   * The server's answer, whatever it is.
   *
   * @throws BackendError `unavailable` or `timeout`: with outcome `none` only where the server has not had the request.
   */
  async ask(request: ApiRequest): Promise<ApiAnswer> {
    const end = performance.now() + this.#timeoutMs;
    for (let isFirst = true; ; isFirst = false) {
      const answer = await this.#exchange(request, end - performance.now(), isFirst);
      if (answer === "hung up") continue;
      if (answer.status !== 429 || performance.now() + busyPauseMs >= end) return answer;
      await sleep(busyPauseMs, undefined, { signal: request.signal });
    }
  }

  /** What was asked for, as JSON data; undefined for what is not there. @throws BackendError for every other answer. */
  async find<T>(request: ApiRequest): Promise<T | undefined> {
    const { status, text } = await this.ask(request);
    if (status === 404) return undefined;
    if (status !== 200) throw apiError(status, text, "none");
    return parseAnswer(text, "none") as T;
  }

  /** The lines of an answer that goes on until the server or the signal ends it. */
  async *lines(asked: ApiRequest, signal: AbortSignal): AsyncGenerator<string, void> {
    const request = this.#begin(asked, false);
    const abort = (): void => void request.destroy();
    signal.addEventListener("abort", abort);
    request.setTimeout(silenceMs, () => request.destroy(new Error("it has gone silent")));
    request.on("error", () => {}); // Told to who waits for it; later ones by the response.
    try {
      if (signal.aborted) return;
      request.end();
      const [response] = (await once(request, "response", { signal })) as [IncomingMessage];
      response.setEncoding("utf8");
      let rest = "";
      for await (const chunk of response) {
        const lines = `${rest}${String(chunk)}`.split("\n");
        rest = response.statusCode === 200 ? (lines.pop() ?? "") : lines.join(" ");
        if (response.statusCode === 200) yield* lines;
      }
      if (response.statusCode !== 200) throw apiError(response.statusCode ?? 0, rest, "none");
    } catch (error) {
      if (signal.aborted) return;
      throw this.#lost(error, "none");
    } finally {
      signal.removeEventListener("abort", abort);
      request.destroy();
    }
  }

  /** Ends whatever is under way. */
  close(): void {
    this.#ending.abort(new BackendError("closed", "the backend was closed"));
    this.#agent.destroy();
  }

  #begin({ method = "GET", path, query = {}, body }: ApiRequest, isPooled = true): ClientRequest {
    const url = new URL(this.#server);
    url.pathname = `${url.pathname.replace(/\/$/, "")}/v1/${path}`;
    const region = this.#region === undefined ? {} : { region: this.#region };
    url.search = new URLSearchParams({ ...query, ...region }).toString();
    const type = body === undefined ? {} : { "content-type": "application/json" };
    const headers = { ...this.#headers, ...type };
    const agent = isPooled ? this.#agent : false;
    return this.#isTls
      ? askHttps(url, { method, headers, agent, ...this.#tls })
      : askHttp(url, { method, headers, agent });
  }

  /** The answer; `hung up` where a connection that had been idle was closed just then, and asking again does no harm. */
  async #exchange(
    request: ApiRequest,
    timeoutMs: number,
    isFirst: boolean,
  ): Promise<ApiAnswer | "hung up"> {
    this.#ending.signal.throwIfAborted();
    const isRead = request.method !== "POST" || request.path === "jobs/parse";
    const outcome = isRead ? "none" : "unknown";
    const late = `the Nomad at ${this.host} did not answer within ${this.#timeoutMs} ms`;
    const timer = new AbortController();
    const timing = setTimeout(
      () => timer.abort(new BackendError("timeout", late, { outcome })),
      Math.max(timeoutMs, 0),
    );
    // The signal of `close` is kept out of `AbortSignal.any`, whose sources remember each signal that was made of them.
    const close = (): void => timer.abort(this.#ending.signal.reason);
    this.#ending.signal.addEventListener("abort", close);
    const signal = request.signal ? AbortSignal.any([timer.signal, request.signal]) : timer.signal;
    const asking = this.#begin(request);
    const abort = (): void => void asking.destroy();
    signal.addEventListener("abort", abort);
    try {
      signal.throwIfAborted();
      asking.end(request.body === undefined ? undefined : JSON.stringify(request.body));
      const [response] = (await once(asking, "response")) as [IncomingMessage];
      const chunks: Buffer[] = [];
      for await (const chunk of response) chunks.push(chunk as Buffer);
      const index = Number(response.headers["x-nomad-index"] ?? 0);
      return { status: response.statusCode ?? 0, text: Buffer.concat(chunks).toString(), index };
    } catch (error) {
      if (isFirst && isRead && asking.reusedSocket && !signal.aborted) return "hung up";
      throw this.#lost(signal.aborted ? signal.reason : error, outcome);
    } finally {
      clearTimeout(timing);
      this.#ending.signal.removeEventListener("abort", close);
      signal.removeEventListener("abort", abort);
      asking.on("error", () => {}); // Whatever an abort leaves to say.
    }
  }

  #lost(cause: unknown, outcome: "none" | "unknown"): unknown {
    if (BackendError.is(cause)) return cause;
    const { message, code } = cause as NodeJS.ErrnoException;
    const isRefused = code === "ECONNREFUSED" || code === "ENOTFOUND";
    const reason = `the Nomad at ${this.host} cannot be reached: ${message || code}`;
    return new BackendError("unavailable", reason, {
      outcome: isRefused ? "none" : outcome,
      cause,
    });
  }
}
