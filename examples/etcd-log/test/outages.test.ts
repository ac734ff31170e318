/** The example while its etcd is down. */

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
