/** TLS with client certificates. */

import { once } from "node:events";
import { get } from "node:https";
import { freePorts } from "@engenho/testbed";
import { expect, test } from "vitest";
import { createEtcdFace } from "../src/index.ts";
import { faceUrl } from "../src/server/face-url.ts";
import { newIdentity } from "./certificates.ts";
import { connectTo, memory, serve } from "./support.ts";

test("only a client with a certificate from the client CA is served", async () => {
  const [server, trusted, stranger] = [
    await newIdentity(),
    await newIdentity(),
    await newIdentity(),
  ];
  const tls = { cert: server.cert, key: server.key, clientCa: trusted.ca };
  const { face, lines } = await serve(await memory(), { tls });
  const { ca } = server;

  const refused = [
    connectTo(face.url, { ca }),
    connectTo(face.url, { ...stranger, ca }),
    connectTo(face.url.replace("https:", "http:")),
  ];
  await Promise.all(
    refused.map((client) => expect(client.put("a", "refused")).rejects.toBeInstanceOf(Error)),
  );
  await expect.poll(() => lines).toContainEqual(expect.stringContaining("refused a connection"));

  const client = connectTo(face.url, { ...trusted, ca });
  expect(await client.get("a")).toBeUndefined();
  const health = await new Promise((resolve, reject) => {
    const options = { ...trusted, ca, agent: false };
    get(`${face.url}/readyz`, options, (response) => resolve(response.resume().statusCode)).on(
      "error",
      reject,
    );
  });
  expect(health).toBe(200);
});

test("the metrics port needs a client certificate too, and has no snapshot", async () => {
  const identity = await newIdentity();
  const [metricsPort = 0] = await freePorts(1);
  const { face } = await serve(await memory(), {
    tls: { ...identity, clientCa: identity.ca },
    metricsPort,
  });
  const statusOf = async (path: string, tls: object): Promise<unknown> => {
    const request = get(`https://127.0.0.1:${metricsPort}${path}`, { ...tls, agent: false });
    const [response] = await once(request, "response");
    return response.resume().statusCode;
  };
  await expect(statusOf("/metrics", { ca: identity.ca })).rejects.toBeInstanceOf(Error);
  expect(await statusOf("/metrics", identity)).toBe(200);
  expect(await statusOf("/engenho/v1/snapshot", identity)).toBe(404);
  face.setTls({ ...identity, clientCa: (await newIdentity()).ca });
  await expect(statusOf("/metrics", identity)).rejects.toBeInstanceOf(Error);
});

test("TLS without a client CA is refused", async () => {
  const { cert, key } = await newIdentity();
  const started = createEtcdFace(await memory(), { tls: { cert, key, clientCa: "" } });
  await expect(started).rejects.toThrow(TypeError);
});

test.for([
  ["IP:127.0.0.1", "127.0.0.1"],
  ["DNS:localhost,DNS:*.example.com,DNS:node.example.com,IP:127.0.0.1", "node.example.com"],
])("on a wildcard host with a certificate for %s, the URL names %s", async ([names, name]) => {
  const { cert, key, ca } = await newIdentity(names);
  expect(faceUrl("0.0.0.0", 2379, { cert, key, clientCa: ca })).toBe(`https://${name}:2379`);
});

test("new connections use renewed certificates, and invalid ones change nothing", async () => {
  const [first, second] = [await newIdentity(), await newIdentity()];
  const { face } = await serve(await memory(), { tls: { ...first, clientCa: first.ca } });
  expect(() => face.setTls({ ...second, key: first.key, clientCa: second.ca })).toThrow("mismatch");
  expect(() => face.setTls({ ...second, clientCa: "" })).toThrow(TypeError);
  const open = connectTo(face.url, first);
  await open.put("a", "1");
  face.setTls({ ...second, clientCa: second.ca });
  expect(await connectTo(face.url, second).text("a")).toBe("1");
  expect(await open.text("a")).toBe("1");
  const outdated = connectTo(face.url, { ...first, ca: second.ca });
  await expect(outdated.get("a")).rejects.toBeInstanceOf(Error);
});
