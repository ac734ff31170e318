/** Values from another realm, as test runners such as Jest produce them. */

import { runInNewContext } from "node:vm";
import { BackendError, createInMemoryBackend } from "@engenho/sdk";
import { expect, test } from "vitest";

const text = JSON.stringify({ apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" } });

test("a Uint8Array from another realm is accepted", async () => {
  const body = runInNewContext(`new Uint8Array(${JSON.stringify([...Buffer.from(text)])})`);
  expect(body).not.toBeInstanceOf(Uint8Array);
  await using store = await createInMemoryBackend();
  await store.apply("json", body);
  const found = await store.get({ kind: "ConfigMap", name: "a" }, "json");
  expect(new TextDecoder().decode(found.body)).toBe(text);
});

test("errors of another realm keep their message", () => {
  const error = runInNewContext("new TypeError('no such thing')");
  expect(BackendError.from(error).reason).toBe("no such thing");
});
