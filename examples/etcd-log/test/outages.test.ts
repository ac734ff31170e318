/** The example while its etcd is down, or refuses it. */

import { etcd, findServer, serverForTests, startEtcd } from "@engenho/testbed";
import { expect, test } from "vitest";
import { plugin } from "../src/plugin.ts";

const server = await serverForTests(etcd);
const manifest = Buffer.from(
  '{ "apiVersion": "v1", "kind": "Secret", "metadata": { "name": "a" } }',
);

test.skipIf(server === undefined)("errors name their cause, and hints resume", async () => {
  await using cluster = await startEtcd({ server: await findServer(etcd) });
  const address = `${cluster.endpoints[0]?.replace("http", "etcd-log")}/shop?poll=10m`;
  const open = (create: boolean) =>
    plugin.parse(address, { base: ".", environment: {} }).open({ create, defaultNamespace: "a" });
  await expect(open(false)).rejects.toMatchObject({ code: "not_found" });
  await using writer = await open(true);
  await using reader = await open(false);

  const member = await cluster.leader();
  await member.kill();
  await expect(open(false)).rejects.toMatchObject({
    code: "unavailable",
    reason: expect.stringMatching(/ECONNREFUSED.*that the server is running/),
  });
  await member.start();
  await cluster.healthy();

  await writer.apply("json", manifest);
  // Unlike a read, this sends no request.
  await expect
    .poll(() => reader.diagnostics().counts, { timeout: 60_000 })
    .toMatchObject({ resources: 1 });
});

test.skipIf(server === undefined)("etcd's permanent errors have their codes", async () => {
  const flags = ["--max-request-bytes", "100000", "--quota-backend-bytes", "1000000"];
  await using cluster = await startEtcd({ server: await findServer(etcd), flags });
  const address = `${cluster.endpoints[0]?.replace("http", "etcd-log")}/shop?poll=10m`;
  const location = plugin.parse(address, { base: ".", environment: {} });
  const open = () => location.open({ create: true, defaultNamespace: "a" });
  await using store = await open();
  function write(name: string, bytes: number) {
    const data = { text: "x".repeat(bytes) };
    const object = { apiVersion: "v1", kind: "ConfigMap", metadata: { name }, data };
    return store.apply("json", Buffer.from(JSON.stringify(object)));
  }
  for (const bytes of [200_000, 900_000])
    await expect(write("large", bytes)).rejects.toMatchObject({ code: "too_large" });

  async function fill() {
    for (let index = 0; index < 1_000; index++) await write(`n${index}`, 90_000);
  }
  await expect(fill()).rejects.toMatchObject({ code: "no_space" });
  await using reopened = await open();
  expect(Buffer.compare(await reopened.snapshot(), await store.snapshot())).toBe(0);

  for (const [path, body] of Object.entries({
    "user/add": { name: "root", password: "example" },
    "role/add": { name: "root" },
    "user/grant": { user: "root", role: "root" },
    enable: {},
  })) {
    const request = { method: "POST", body: JSON.stringify(body) };
    await (await fetch(`${cluster.endpoints[0]}/v3/auth/${path}`, request)).text();
  }
  await expect(open()).rejects.toMatchObject({ code: "permission_denied" });
});
