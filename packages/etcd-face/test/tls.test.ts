/** TLS with client certificates. */

import { get } from "node:https";
import { expect, test } from "vitest";
import { createEtcdFace } from "../src/index.ts";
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

test("TLS without a client CA is refused", async () => {
  const { cert, key } = await newIdentity();
  const started = createEtcdFace(await memory(), { tls: { cert, key, clientCa: "" } });
  await expect(started).rejects.toThrow(TypeError);
});
