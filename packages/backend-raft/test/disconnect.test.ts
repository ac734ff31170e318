/** Runs the suite with connections to a real etcd that break and recover, and with a compacted history. Each handle has its own proxy. */

import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { basename } from "node:path";
import { defineSubject, requirements, type StoreContext } from "@engenho/conformance";
import { conformance } from "@engenho/conformance/vitest";
import { etcd, serverForTests, startEtcd } from "@engenho/testbed";
import { afterAll, expect, test } from "vitest";
import { createRaftBackend } from "../src/index.ts";
import { gateway } from "./support.ts";

const server = await serverForTests(etcd);
const cluster = server && (await startEtcd({ server }));
afterAll(() => cluster?.close());

async function startProxy(target: URL) {
  const sockets = new Set<Socket>();
  let isCut = false;
  const listener = createServer({ noDelay: true }, (client) => {
    if (isCut) {
      client.destroy();
      return;
    }
    const member = connect({ port: Number(target.port), host: target.hostname, noDelay: true });
    for (const socket of [client, member]) sockets.add(socket.on("error", () => {}));
    client.pipe(member).pipe(client);
  });
  await once(listener.listen(0, "127.0.0.1"), "listening");
  const cut = () => {
    isCut = true;
    for (const socket of sockets) socket.destroy();
  };
  return {
    endpoint: `http://127.0.0.1:${(listener.address() as AddressInfo).port}`,
    cut,
    reconnect: () => void (isCut = false),
    async close() {
      cut();
      await once(listener.close(), "close");
    },
  };
}

const proxies = new Map<string, Awaited<ReturnType<typeof startProxy>>[]>();

async function open({ directory }: StoreContext) {
  const proxy = await startProxy(new URL(cluster?.endpoints[0] ?? ""));
  proxies.set(directory, [...(proxies.get(directory) ?? []), proxy]);
  return createRaftBackend({ endpoints: [proxy.endpoint], prefix: basename(directory) });
}

const subject = defineSubject({
  name: "etcd-raft behind proxies",
  open,
  reopen: open,
  async disconnect({ directory }) {
    const present = proxies.get(directory) ?? [];
    for (const proxy of present) proxy.cut();
    return async () => present.forEach((proxy) => proxy.reconnect());
  },
  async compact() {
    const endpoint = cluster?.endpoints[0] ?? "";
    const { header } = (await gateway(endpoint, "kv/range", { key: btoa("any") })) as {
      readonly header: { readonly revision: string };
    };
    await gateway(endpoint, "kv/compaction", { revision: header.revision, physical: true });
  },
  async cleanup({ directory }) {
    for (const proxy of proxies.get(directory) ?? []) await proxy.close();
    proxies.delete(directory);
  },
});

// etcd compacts all stores at once, so these run one after another.
if (cluster !== undefined)
  for (const requirement of requirements)
    if (["EXT-014", "EXT-015", "WATCH-039"].includes(requirement.id))
      conformance(subject, { timeoutMs: 120_000, requirements: [requirement] });

test.skipIf(cluster === undefined)("every store was cleaned up", () => {
  expect([...proxies.keys()]).toEqual([]);
});
