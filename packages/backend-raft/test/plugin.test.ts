/** etcd addresses on a real server, with TLS and a password. */

import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { request, type RequestOptions } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { etcd, serverForTests, startEtcd } from "@engenho/testbed";
import { describe, expect, onTestFinished, test } from "vitest";
import { plugin } from "../src/index.ts";
import { makeAuthority } from "./certificates.ts";
import { makeDirectory, openMember, planNodes, withGateway } from "./member-support.ts";
import { configMap, contentOf, gateway } from "./support.ts";

const server = await serverForTests(etcd);

async function open(address: string, environment = {}) {
  const location = plugin.parse(address, { base: ".", environment });
  const store = await location.open({ create: true, defaultNamespace: "default" });
  onTestFinished(() => store.close());
  return store;
}

/** Calls etcd's JSON gateway with a client certificate. */
async function post(url: string, tls: RequestOptions, body: object): Promise<void> {
  const [response] = await once(
    request(url, { ...tls, method: "POST", agent: false }).end(JSON.stringify(body)),
    "response",
  );
  expect(response.statusCode, await text(response)).toBe(200);
}

test("the key ignores the order of members, and has no password", () => {
  const context = { base: ".", environment: { ETCDCTL_USER: "root:hunter2" } };
  const location = plugin.parse("etcd://a:1,b:2/shop?timeout=1s", context);
  expect(location.key).toBe(plugin.parse("etcd://b:2,a:1/shop", context).key);
  expect(location.key).not.toBe(plugin.parse("etcd://a:1,b:2/other", context).key);
  expect(JSON.stringify(location)).not.toContain("hunter2");
});

test.for([
  [{ ETCDCTL_ENDPOINTS: "https://127.0.0.2:1,https://LOCALHOST:1/" }, true],
  [{ ETCDCTL_ENDPOINTS: "localhost:1", ETCDCTL_CACERT: import.meta.filename }, true],
  [{ ETCDCTL_ENDPOINTS: "localhost:1", ETCDCTL_INSECURE_TRANSPORT: "false" }, true],
  [{ ETCDCTL_ENDPOINTS: "localhost:1", ETCDCTL_INSECURE_SKIP_TLS_VERIFY: "true" }, true],
  [{ ETCDCTL_ENDPOINTS: "localhost:1", ETCDCTL_INSECURE_SKIP_TLS_VERIFY: "false" }, false],
  [{ ETCDCTL_ENDPOINTS: "localhost:1" }, false],
  [{ ETCDCTL_ENDPOINTS: "http://localhost:1", ETCDCTL_CACERT: "missing" }, false],
  [{ ETCDCTL_ENDPOINTS: "https://localhost:12", ETCDCTL_CACERT: "missing" }, false],
  [{ ETCDCTL_CACERT: "missing" }, false],
] as const)("with %j, etcd://localhost:1 uses TLS: %s", ([environment, usesTls]) => {
  // Only a server without TLS has an endpoint, for the suite's relay.
  const { endpoint } = plugin.parse("etcd://localhost:1/shop", { base: ".", environment });
  expect(endpoint).toEqual(usesTls ? undefined : { host: "localhost", port: 1 });
});

describe.skipIf(server === undefined)("on a real etcd", () => {
  test("etcds: reads certificates, user and password from etcdctl's variables", async () => {
    const tls = makeAuthority()("IP:127.0.0.1");
    const [node] = await planNodes(1, "https");
    if (node === undefined) throw new Error("one node was planned");
    await openMember({ ...withGateway(node), tls });
    const api = `${node.clientUrl}/v3/auth`;
    await post(`${api}/user/add`, tls, { name: "root", password: "hunter:2" });
    await post(`${api}/user/grant`, tls, { user: "root", role: "root" });
    await post(`${api}/enable`, tls, {});

    const directory = makeDirectory();
    for (const [name, pem] of Object.entries(tls)) writeFileSync(join(directory, name), pem);
    const files = {
      ETCDCTL_CACERT: join(directory, "ca"),
      ETCDCTL_CERT: join(directory, "cert"),
      ETCDCTL_KEY: join(directory, "key"),
    };
    const address = `${node.clientUrl.replace("https", "etcds")}/shop?timeout=1m`;
    const writer = await open(address, { ...files, ETCDCTL_USER: "root:hunter:2" });
    await writer.apply("json", configMap("one", "1"));
    const reader = await open(address, {
      ...files,
      ETCDCTL_USER: "root",
      ETCDCTL_PASSWORD: "hunter:2",
    });
    expect(await contentOf(reader)).toEqual({ one: "1" });

    const named = { ...files, ETCDCTL_USER: "root:hunter:2", ETCDCTL_ENDPOINTS: node.clientUrl };
    expect(await contentOf(await open(address.replace("etcds", "etcd"), named))).toEqual({
      one: "1",
    });

    const refusal = await open(address, { ...files, ETCDCTL_USER: "root:wrong-word" }).catch(
      (error) => error,
    );
    expect(refusal).toMatchObject({ code: "permission_denied" });
    expect(refusal.message).not.toContain("wrong-word");
  });

  test("scratch stores and opens for reading leave no keys, and do not touch the store at the address", async () => {
    if (server === undefined || plugin.testing?.copy === undefined) throw new Error("unreachable");
    const { scratch, copy, destroy } = plugin.testing;
    const cluster = await startEtcd({ server });
    onTestFinished(() => cluster.close());
    const [endpoint = ""] = cluster.endpoints;
    const address = `${endpoint.replace("http", "etcd")}/shop?timeout=1m`;
    await (await open(address)).apply("json", configMap("real", "1"));
    const allKeys = { key: "AA==", range_end: "AA==" };
    const keys = async () =>
      ((await gateway(endpoint, "kv/range", allKeys)) as { kvs: unknown }).kvs;
    const before = await keys();

    const unused = plugin.parse(scratch(address, "unused"), { base: ".", environment: {} });
    await expect(unused.open({ create: false, defaultNamespace: "default" })).rejects.toMatchObject(
      { code: "not_found" },
    );
    await (
      await plugin
        .parse(address, { base: ".", environment: {} })
        .open({ create: false, defaultNamespace: "default" })
    ).close();

    const [first, second] = [scratch(address, "a"), scratch(address, "b")];
    const original = await open(first);
    await original.apply("json", configMap("scratch", "2"));
    await copy(first, second);
    const copied = await open(second);
    expect(await contentOf(copied)).toEqual({ scratch: "2" });
    await original.close();
    await copied.close();
    await destroy(first);
    await destroy(second);
    expect(await keys()).toEqual(before);
  });
});
