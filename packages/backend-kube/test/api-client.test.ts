/** Uses a scripted server for responses that a real one cannot be made to send. */

import { X509Certificate } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { createSecureServer, type Http2ServerRequest, type Http2ServerResponse } from "node:http2";
import { createServer as createHttp1Server } from "node:https";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import type { TLSSocket } from "node:tls";
import { onProgress } from "@engenho/sdk/internal";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Access } from "../src/access/access.ts";
import { ApiClient } from "../src/api/api-client.ts";
import { apiError } from "../src/api/api-error.ts";
import { listObjects } from "../src/api/list-objects.ts";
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

/** Starts one request that gets no response, and one whose body arrives for two time limits. */
async function besideSlowBody({ answersPings }: { readonly answersPings: boolean }) {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval"] });
  onTestFinished(() => void vi.useRealTimers());
  const events = new EventEmitter();
  const client = await clientOf(({ url }, response) => events.emit(url, response));
  const { signal } = new AbortController();
  const reported = vi.fn<() => void>();
  onProgress(signal, reported);
  const slow = client.send({ path: "/slow", signal, onData: () => events.emit("data") });
  const [body] = (await once(events, "/slow")) as [Http2ServerResponse];
  const other = client.send({ path: "/other" }).catch((error: unknown) => error);
  const [otherBody] = (await once(events, "/other")) as [Http2ServerResponse];

  // Clients and servers share this method.
  const sessions = Object.getPrototypeOf(Object.getPrototypeOf(body.stream.session)) as {
    ping(onAnswer: () => void): boolean;
  };
  const ping = vi.spyOn(sessions, "ping").mockImplementation((onAnswer) => {
    if (answersPings) setTimeout(onAnswer, 1);
    return true;
  });
  onTestFinished(() => ping.mockRestore());
  for (let part = 0; part < 24; part++) {
    body.write("x");
    await Promise.race([once(events, "data"), slow]);
    vi.advanceTimersByTime(5_000);
  }
  return { slow, body, other, otherBody, reported };
}

test("each part of a slow body extends the SDK's time limit", async () => {
  const { slow, body, reported } = await besideSlowBody({ answersPings: true });
  body.end();
  await slow;
  expect(reported).toHaveBeenCalledTimes(24);
});

test.for([
  { read: "that waits behind it succeeds", answersPings: false, result: { status: 200 } },
  { read: "that hangs beside it times out", answersPings: true, result: { code: "timeout" } },
])("a slow body has no time limit, and a read $read", async ({ answersPings, result }) => {
  const { slow, body, other, otherBody } = await besideSlowBody({ answersPings });
  for (const each of [body, otherBody]) each.end();
  expect([await slow, await other]).toMatchObject([{ text: "x".repeat(24) }, result]);
});

test.for([
  { answersPings: true, silentMs: 60_000, code: "timeout" },
  { answersPings: false, silentMs: 15_000, code: "unavailable" },
])("a slow body that stops fails with $code", async ({ answersPings, silentMs, code }) => {
  const { slow } = await besideSlowBody({ answersPings });
  vi.advanceTimersByTime(silentMs);
  expect((await failureOf(slow)).code).toBe(code);
});

test.for([
  { fitting: 10, limits: [500, 63, 8], result: { version: "7" } },
  { fitting: 0, limits: [500, 63, 8, 1], result: { code: "unavailable" } },
])(
  "a list shrinks its page if the server cuts off more than $fitting items",
  async ({ fitting, limits, result }) => {
    const asked: number[] = [];
    const client = await clientOf(({ url }, response) => {
      const limit = Number(/limit=(\d+)/.exec(url)?.[1]);
      asked.push(limit);
      if (limit <= fitting) response.end('{"metadata":{"resourceVersion":"7"}}');
      // The ping makes the client read the first part before the reset.
      else
        response.write("{", () =>
          response.stream.session?.ping(() => response.destroy(new Error("too slow"))),
        );
    });
    const list = listObjects(client, { path: "/", metadataOnly: false });
    expect(await list.catch((error: unknown) => error)).toMatchObject(result);
    expect(asked).toEqual(limits);
  },
);

test("a list for the version alone reads one item", async () => {
  const asked: string[] = [];
  const client = await clientOf(({ url }, response) => {
    const next = asked.push(url) === 1 ? "more" : "";
    response.end(JSON.stringify({ metadata: { resourceVersion: "7", continue: next } }));
  });
  const list = await listObjects(client, { path: "/", metadataOnly: true, versionOnly: true });
  expect([list, asked]).toMatchObject([{ version: "7" }, ["/?limit=1&continue="]]);
});
