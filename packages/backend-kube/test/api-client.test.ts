/** Uses a scripted server for responses that a real one cannot be made to send. */

import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { createSecureServer, type Http2ServerRequest, type Http2ServerResponse } from "node:http2";
import { createServer as createHttp1Server } from "node:https";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import type { TLSSocket } from "node:tls";
import { expect, onTestFinished, test } from "vitest";
import type { Access } from "../src/access/access.ts";
import { ApiClient } from "../src/api/api-client.ts";
import { apiError } from "../src/api/api-error.ts";
import { certificate } from "./certificate.ts";
import { createKubeBackend } from "../src/index.ts";
import { failureOf } from "./support.ts";

const own = await certificate();

async function clientOf(
  answer: (request: Http2ServerRequest, response: Http2ServerResponse) => void,
  access: Partial<Access> = {},
): Promise<ApiClient> {
  const tls = { ...own, requestCert: true, rejectUnauthorized: false };
  const server = createSecureServer({ ...tls, settings: { maxConcurrentStreams: 4 } }, answer);
  await once(server.listen(0, "127.0.0.1"), "listening");
  const usual: Access = {
    server: new URL(`https://127.0.0.1:${(server.address() as AddressInfo).port}`),
    tls: async () => ({ ca: own.cert }),
    authorization: async (isRefused) => (isRefused ? "new" : "old"),
  };
  const client = new ApiClient({ ...usual, ...access }, 60_000);
  onTestFinished(() => {
    client.close();
    server.close();
  });
  return client;
}

test("a watch is retried after a 401 with a new token, and after a 429", async () => {
  let requests = 0;
  const client = await clientOf(({ headers }, response) => {
    if (headers.authorization === "old") response.writeHead(401).end();
    else if (++requests === 1) response.writeHead(429, { "retry-after": "1" }).end("Too many\n");
    else response.end("one\ntwo\n");
  });
  const lines: string[] = [];
  await client.send({ path: "/", onLine: (line) => lines.push(line) });
  expect(lines).toEqual(["one", "two"]);
});

test("close ends a connection whose server has stalled", async () => {
  const stalled = createServer();
  await once(stalled.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void stalled.close());
  const server = new URL(`https://127.0.0.1:${(stalled.address() as AddressInfo).port}`);
  const client = await clientOf(() => {}, { server });
  const failure = failureOf(client.send({ path: "/" }));
  const [socket] = (await once(stalled, "connection")) as [Socket];
  await once(socket, "data");
  client.close();
  await expect.poll(() => socket.destroyed, { timeout: 20_000 }).toBe(true);
  expect(await failure).toMatchObject({ outcome: "none" });
});

test("a reset at the end of the TLS handshake fails the request without a timeout", async () => {
  const { port } = new URL(`https://${(await clientOf(() => {})).host}`);
  const proxy = createServer((socket) => {
    const upstream = connect(Number(port), "127.0.0.1");
    socket.pipe(upstream).once("data", (handshake: Buffer) => {
      socket.write(handshake, () => socket.resetAndDestroy());
      upstream.destroy();
    });
  });
  await once(proxy.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void proxy.close());
  const server = new URL(`https://127.0.0.1:${(proxy.address() as AddressInfo).port}`);
  const client = await clientOf(() => {}, { server });
  const failure = await failureOf(client.send({ path: "/" }));
  expect(failure).toMatchObject({ code: "unavailable", outcome: "none" });
  expect(failure).not.toMatchObject({ cause: { name: "AbortError" } });
});

test("a Retry-After beyond the time limit is not waited for", async () => {
  let requests = 0;
  const client = await clientOf((_, response) => {
    response.writeHead(429, { "retry-after": "600" }).end(`${++requests}`);
  });
  expect(await client.send({ path: "/" })).toMatchObject({ status: 429, text: "1" });
});

test("a renewed client certificate is presented after a 401", async () => {
  const renewed = await certificate();
  const certificates = [own, renewed];
  const { fingerprint } = new X509Certificate(renewed.cert);
  const client = await clientOf(
    ({ socket }, response) => {
      const isRenewed = (socket as TLSSocket).getPeerCertificate().fingerprint === fingerprint;
      response.writeHead(isRenewed ? 200 : 401).end();
    },
    {
      tls: async () => ({ ca: own.cert, ...certificates.shift() }),
      authorization: async () => undefined,
    },
  );
  expect(await client.send({ path: "/" })).toMatchObject({ status: 200 });
});

test("more watches than a connection carries all run at once", async () => {
  const open: Http2ServerResponse[] = [];
  const client = await clientOf((_, response) => {
    if (open.push(response) === 13) for (const each of open) each.end();
  });
  await Promise.all(Array.from({ length: 13 }, () => client.send({ path: "/" })));
  expect(open).toHaveLength(13);
});

test("a truncated response to a write has an unknown outcome", async () => {
  let cut = (): void => {};
  const client = await clientOf(({ stream }, response) => {
    cut = () => stream.session?.destroy();
    response.write("{\n");
  });
  const writing = client.send({ method: "PATCH", path: "/", body: "{}", onLine: () => cut() });
  expect(await failureOf(writing)).toMatchObject({ code: "unavailable", outcome: "unknown" });
});

test.for([{ ALPNProtocols: ["http/1.1"] }, { ALPNProtocols: [] }])(
  "a proxy without HTTP/2 is reported as such (ALPN: $ALPNProtocols)",
  async ({ ALPNProtocols }) => {
    const server = createHttp1Server({ ...own, ALPNProtocols });
    await once(server.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void server.close());
    const endpoint = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
    expect(await failureOf(createKubeBackend({ endpoint, tls: { ca: own.cert } }))).toMatchObject({
      code: "unavailable",
      retryable: false,
      reason: expect.stringContaining("HTTP/2"),
    });
  },
);

test.for([
  [403, 'pods "a" is forbidden: violates PodSecurity "restricted"', "invalid_manifest", "none"],
  [403, 'pods "a" is forbidden: exceeded quota: small', "no_space", "none"],
  [410, "The provided continue parameter is too old", "unavailable", "none"],
  [500, "etcdserver: request is too large", "too_large", "none"],
  [500, "etcdserver: leader changed", "unavailable", "unknown"],
  [502, "Bad Gateway", "unavailable", "unknown"],
] as const)("%i %s is %s", ([status, message, code, outcome]) => {
  const reason = `the kube-apiserver says: ${message}`;
  for (const text of [message, JSON.stringify({ message })])
    expect(apiError(status, text, "unknown")).toMatchObject({ code, outcome, reason });
});
