/** No request or connection ends `engenho serve`: not a cut, a malformed or an upgrading one. */

import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Exchange, exchanges } from "./broken-requests.ts";
import { engenho, isRoot, startServer } from "./other-users.ts";
import { fileWith } from "./support.ts";
import { tlsFlags } from "./tls-flags.ts";

const numRuns = process.env["SOAK"] === "true" ? 300 : 40;

/** Sent at once, so that they also meet each other. */
const exchangesPerRun = 12;

interface Target {
  readonly port: number;
  /** Undefined without TLS. */
  readonly identity: { readonly cert: Buffer; readonly key: Buffer } | undefined;
}

async function open({ port }: Target, isStranger: boolean): Promise<Socket> {
  // A socket belongs to the user who created it.
  if (isStranger) process.seteuid?.(65_534);
  try {
    const socket = connect({ port, host: "127.0.0.1", noDelay: true }).on("error", () => {});
    await once(socket, "connect");
    return socket;
  } finally {
    if (isStranger) process.seteuid?.(0);
  }
}

async function withTls(socket: Socket, { identity }: Target, protocol: string): Promise<Socket> {
  if (identity === undefined) return socket;
  const options = { socket, ...identity, rejectUnauthorized: false, ALPNProtocols: [protocol] };
  const secured = connectTls(options).on("error", () => {});
  await once(secured, "secureConnect");
  return secured;
}

async function send(tcp: Socket, target: Target, exchange: Exchange): Promise<void> {
  const { protocol, skipsTls, parts, ending } = exchange;
  const socket = skipsTls ? tcp : await withTls(tcp, target, protocol);
  socket.resume();
  for (const part of parts) {
    socket.write(part);
    // Lets the server act on this part. The pause decides no result.
    await new Promise((resolve) => setTimeout(resolve, 15));
  }
  if (ending === "reset" && !tcp.destroyed) tcp.resetAndDestroy();
  if (ending === "end") await new Promise<void>((resolve) => socket.end(resolve));
  socket.destroy();
}

/** Resolves to the whole response, once the server has closed the connection. */
async function responseTo(target: Target, request: string): Promise<string> {
  const socket = await withTls(await open(target, false), target, "http/1.1");
  socket.write(request);
  return Buffer.concat(await socket.toArray()).toString();
}

const token = "token";

async function startTarget(protocol: string, hasTls: boolean) {
  const { server: tls, cert, key } = await tlsFlags();
  const tokenFile = await fileWith("token", token);
  const credentials = protocol === "etcd" ? ["--client-ca", cert] : ["--token-file", tokenFile];
  const flags = [
    "--protocol",
    protocol,
    "--log-requests",
    ...(hasTls ? [...tls, ...credentials] : []),
  ];
  const server = await startServer([...engenho, "serve", "memory:", "--port", "0", ...flags]);
  const identity = hasTls ? { cert: readFileSync(cert), key: readFileSync(key) } : undefined;
  return { server, target: { port: Number(new URL(server.url).port), identity } };
}

test.for([
  { protocol: "kubernetes", hasTls: false },
  { protocol: "kubernetes", hasTls: true },
  { protocol: "etcd", hasTls: false },
  { protocol: "etcd", hasTls: true },
])("the server outlives them all: %o", { timeout: 600_000 }, async ({ protocol, hasTls }) => {
  const { server, target } = await startTarget(protocol, hasTls);
  const health = "GET /livez HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
  const batches = fc.array(exchanges(token), {
    minLength: exchangesPerRun,
    maxLength: exchangesPerRun,
  });
  const property = fc.property(batches, async (batch) => {
    const sends: (() => Promise<void>)[] = [];
    for (const exchange of batch) {
      const socket = await open(target, isRoot && exchange.isStranger);
      sends.push(() => send(socket, target, exchange));
    }
    await Promise.allSettled(sends.map((start) => start()));
    const response = await responseTo(target, health).catch(() => "");
    expect(response, server.output().slice(-1_500)).toMatch(/^HTTP\/1.1 200/);
  });
  await fc.assert(property, { numRuns, endOnFailure: true });
  expect(await server.stop(), server.output().slice(-1_500)).toBe(0);
});

test.for([
  { authorization: "none", code: 401 },
  { authorization: `Bearer ${token}`, code: 400 },
])("a refused upgrade with a missing body gets its whole Status: %o", async (refused) => {
  const { server, target } = await startTarget("kubernetes", true);
  const lines = [
    "GET /api/v1/pods?watch=true&labelSelector=( HTTP/1.1",
    "Host: localhost",
    `Authorization: ${refused.authorization}`,
    "Connection: Upgrade",
    "Upgrade: websocket",
    "Content-Length: 1",
  ];
  const [, body = ""] = (await responseTo(target, `${lines.join("\r\n")}\r\n\r\n`)).split(
    "\r\n\r\n",
  );
  expect(JSON.parse(body)).toMatchObject({ kind: "Status", code: refused.code });
  expect(await server.stop(), server.output()).toBe(0);
});
