/** The plugin's addresses, and the mistakes that a user makes first. */

import type { StoreBackend } from "@engenho/sdk";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { openBucket } from "../src/bucket.ts";
import { plugin } from "../src/plugin.ts";
import { addressOf, running } from "./server.ts";

function parse(address: string, environment = {}) {
  return plugin.parse(address, { base: ".", environment });
}

function open(address: string, create = true): Promise<StoreBackend> {
  return parse(address).open({ create, defaultNamespace: "default" });
}

test.each([
  "s3://bucket",
  "s3://bucket/",
  "s3://bucket--usw2-az1--x-s3/a",
  "s3://bucket/a//b",
  "s3://bucket/a/../b",
  "s3://key:secret@bucket/a",
  "s3://bucket/a?endpoint=localhost:9000",
  "s3://bucket/a?poll=5",
])("%s is refused", (address) => {
  expect(() => parse(address)).toThrow(expect.objectContaining({ code: "invalid_reference" }));
});

test("the key names the server, and ignores a trailing slash", () => {
  const local = { AWS_ENDPOINT_URL: "http://127.0.0.1:9000" };
  expect(parse("s3://bucket/a/").key).toBe(parse("s3://bucket/a?poll=5s").key);
  expect(parse("s3://bucket/a", local).key).not.toBe(parse("s3://bucket/a").key);
});

test("the suite stays inside the store's prefix", () => {
  expect(plugin.testing?.scratch("s3://bucket/shop?poll=1s", "a")).toBe(
    "s3://bucket/shop/scratch-a?poll=1s",
  );
});

describe.skipIf(running === undefined)("on a real server", () => {
  beforeEach(() => {
    for (const [name, value] of Object.entries(running?.environment ?? {})) vi.stubEnv(name, value);
  });

  test("a missing bucket or store is not_found", async () => {
    const elsewhere = addressOf("shop").replace(`//${running?.bucket}/`, "//nosuch/");
    await expect(open(elsewhere)).rejects.toMatchObject({ code: "not_found" });
    await expect(open(addressOf("nosuch"), false)).rejects.toMatchObject({ code: "not_found" });
  });

  test("a wrong password is permission_denied", async () => {
    vi.stubEnv("AWS_SECRET_ACCESS_KEY", "wrong");
    await expect(open(addressOf("shop"))).rejects.toMatchObject({ code: "permission_denied" });
  });

  test("a store opens although its first page of keys is empty", async () => {
    const config = { endpoint: `${running?.url}`, forcePathStyle: true };
    const objects = openBucket(config, `${running?.bucket}`, "crowded/");
    onTestFinished(() => objects.close?.());
    const { signal } = new AbortController();
    // A page holds 1,000 keys or nested prefixes, and these sort before the store's keys.
    for (let first = 0; first < 1_020; first += 10) {
      const keys = Array.from({ length: 10 }, (_, index) => `-${first + index}/a`);
      await Promise.all(keys.map((key) => objects.create(key, Uint8Array.of(0), signal)));
    }
    await using store = await open(addressOf("crowded"));
    expect(store.resourceCount()).toBe(0);
  });

  test("purge leaves only a checkpoint of the current objects", async () => {
    const store = await open(`${addressOf("purged")}&purge=true`);
    const manifest = Buffer.from("{ apiVersion: v1, kind: Secret, metadata: { name: a } }");
    await store.delete((await store.apply("yaml", manifest)).ref);
    await store.close();
    const config = { endpoint: `${running?.url}`, forcePathStyle: true };
    const objects = openBucket(config, `${running?.bucket}`, "purged/");
    onTestFinished(() => objects.close?.());
    const { keys } = await objects.list("", new AbortController().signal);
    expect(keys).toEqual([expect.stringContaining("2.checkpoint"), "engenho-format"]);
  });

  test("a store inside another one's prefix is separate", async () => {
    const manifest = Buffer.from("{ apiVersion: v1, kind: ConfigMap, metadata: { name: a } }");
    await using outer = await open(addressOf("team"));
    await using inner = await open(addressOf("team/café + shop"));
    await inner.apply("yaml", manifest);
    expect((await outer.list("ConfigMap", undefined, "yaml")).items).toEqual([]);
    await plugin.testing?.destroy(addressOf("team"));
    expect((await inner.list("ConfigMap", undefined, "yaml")).items).toHaveLength(1);
  });
});
