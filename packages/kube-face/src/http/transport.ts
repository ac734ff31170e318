/**
 * Carries requests to the router and responses back: over Node's HTTP objects, or within the
 * process.
 */

import type { IncomingMessage, ServerResponse } from "node:http";
import type { Socket } from "node:net";
import { PassThrough, Readable, type Writable } from "node:stream";
import { text as readText } from "node:stream/consumers";
import { maxRequestBytes } from "../values/limits.ts";
import { tooLarge } from "./api-error.ts";
import type { ApiContext, ApiResponse } from "./exchange.ts";
import { route } from "./route.ts";

/** Clients refuse responses with very large headers. */
const maxWarnings = 20;
const maxWarningBytes = 8_000;

/** Never rejects. */
export async function serveHttp(
  context: ApiContext,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const result = await route(context, request.url ?? "/", {
    method: request.method ?? "GET",
    header: (name) => request.headers[name]?.toString(),
    bytes: () => readAll(request),
  });
  try {
    sendHttp(result, request, response);
  } catch {
    // The caller's server has already used the response, or a watch failed after its headers were
    // sent.
    response.destroy();
  }
}

export function sendHttp(
  { code, body, contentType, warnings }: ApiResponse,
  request: IncomingMessage,
  response: ServerResponse,
): void {
  response.statusCode = code;
  response.setHeader("content-type", contentType);
  for (const warning of warningHeaders(warnings)) response.appendHeader("warning", warning);
  // Do not make the client finish an upload that has been refused.
  if (code >= 400 && !request.complete) response.setHeader("connection", "close");
  if (typeof body !== "function") {
    // With a string, Node would encode the headers as UTF-8 a second time.
    response.end(typeof body === "string" ? Buffer.from(body) : body);
    return;
  }
  response.flushHeaders();
  body(response);
  endWithClient(request.socket, response);
}

/** A client that has gone looks like one that has only finished sending, and a watch never ends. */
function endWithClient(socket: Socket, response: ServerResponse): void {
  const end = (): void => void socket.end();
  if (socket.readableEnded) end();
  socket.once("end", end);
  response.once("close", () => socket.off("end", end));
}

/**
 * An oversized body is still read to its end, because many clients do not read the response until
 * they have sent it.
 */
async function readAll(request: IncomingMessage): Promise<Uint8Array> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    size += chunk.length;
    if (size <= maxRequestBytes) chunks.push(chunk);
  }
  checkSize(size);
  return Buffer.concat(chunks);
}

function checkSize(bytes: number): void {
  if (bytes > maxRequestBytes) throw tooLarge(`limit is ${maxRequestBytes}`);
}

/**
 * Warnings quote the client's text. Kubernetes sends it as UTF-8, and its clients drop a warning
 * with control characters.
 */
function warningHeaders(warnings: readonly string[] = []): readonly string[] {
  const sent = warnings.slice(0, maxWarnings);
  return sent.map((warning) => {
    const bytes = new Uint8Array(Math.floor(maxWarningBytes / sent.length));
    const printable = warning.slice(0, bytes.length).replaceAll(/[\p{C}\p{Zl}\p{Zp}]/gu, "?");
    // encodeInto stops before a character that does not fit.
    const { written } = new TextEncoder().encodeInto(printable, bytes);
    const text = Buffer.from(bytes.subarray(0, written)).toString("latin1");
    return `299 - ${JSON.stringify(text)}`;
  });
}

/** A request for `KubeApi.fetch` or `KubeApi.send`. */
export interface KubeRequest {
  /** Default: `GET`. */
  readonly method?: string;
  /** For example `{ "content-type": "application/yaml" }`. */
  readonly headers?: Readonly<Record<string, string>>;
  /** A manifest or a patch, in the format that `content-type` names. */
  readonly body?: string | Uint8Array;
}

/** A complete response, from `KubeApi.send`. */
export interface KubeReply {
  /** The HTTP status code. */
  readonly status: number;
  /** The value of each `Warning` header, such as `299 - "text"`. */
  readonly warnings: readonly string[];
  /** The body, decoded as UTF-8. */
  readonly text: string;
}

function routeInProcess(
  context: ApiContext,
  url: string,
  { method = "GET", headers = {}, body = "" }: KubeRequest,
): Promise<ApiResponse> {
  const sent = new Map(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), value]));
  return route(context, url, {
    method: method.toUpperCase(),
    header: (name) => sent.get(name),
    async bytes() {
      const bytes = typeof body === "string" ? Buffer.from(body) : body;
      checkSize(bytes.length);
      return bytes;
    },
  });
}

/** @param onStream Receives the stream of a watch, so that the caller can end it. */
export async function replyInProcess(
  context: ApiContext,
  url: string,
  request: KubeRequest,
  onStream: (stream: Writable) => void,
): Promise<KubeReply> {
  const { code, body, warnings } = await routeInProcess(context, url, request);
  const head = { status: code, warnings: warningHeaders(warnings) };
  if (typeof body === "string") return { ...head, text: body };
  if (typeof body !== "function") return { ...head, text: new TextDecoder().decode(body) };
  const stream = new PassThrough();
  onStream(stream);
  body(stream);
  return { ...head, text: await readText(stream) };
}

type ResponseBody = ConstructorParameters<typeof Response>[0];

/** @param onStream Receives the stream of a watch, so that the caller can end it. */
export async function serveInProcess(
  context: ApiContext,
  url: string,
  request: KubeRequest,
  onStream: (stream: Writable) => void,
): Promise<Response> {
  const result = await routeInProcess(context, url, request);
  const init = {
    status: result.code,
    headers: [
      ["content-type", result.contentType],
      ...warningHeaders(result.warnings).map((warning) => ["warning", warning]),
    ] as [string, string][],
  };
  // The casts are for programs with the DOM's types, whose streams and buffers differ from Node's.
  if (typeof result.body !== "function") return new Response(result.body as ResponseBody, init);
  const stream = new PassThrough();
  const webStream = Readable.toWeb(stream) as unknown as ResponseBody;
  const response = new Response(webStream, init);
  onStream(stream);
  result.body(stream);
  return response;
}
