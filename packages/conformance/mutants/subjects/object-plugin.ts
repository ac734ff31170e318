/** A plugin of `createObjectStorePlugin`, whose stores share one table. */

import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { type StoreContext, storeName, type Subject } from "@engenho/conformance";
import type { TcpEndpoint } from "@engenho/sdk";
import { createObjectStorePlugin, type ServerObjects } from "@engenho/sdk/object-store";

/** The objects of all stores, under the keys `STORE/KEY`. */
type Table = Map<string, Uint8Array>;

/** Given the correct methods for one store, returns those to replace. */
type Change = (
  inner: ServerObjects,
  store: string,
  table: Table,
  url: string,
) => Partial<ServerObjects>;

export function objectPlugin(change: Change = () => ({})): Subject {
  const table: Table = new Map();
  const plugin = createObjectStorePlugin({
    scheme: "table",
    port: 80,
    connect({ host, port, store }) {
      const url = `http://${host}:${port}`;
      const inner = objectsOf(table, `${store}/`, `${url}/keys`);
      return { ...inner, ...change(inner, store, table, url) };
    },
  });
  let listening: Promise<TcpEndpoint> | undefined;
  let server: TcpEndpoint | undefined;
  const addressOf = async (context: StoreContext): Promise<string> => {
    server = await (listening ??= listen());
    return `table://${server.host}:${server.port}/${storeName(context)}`;
  };
  const open: Subject["open"] = async (context) => {
    const { endpoint } = context;
    const location = plugin.parse(await addressOf(context), { base: ".", environment: {} });
    return await location.open({
      create: true,
      defaultNamespace: "default",
      ...(endpoint && { endpoint }),
    });
  };
  return {
    name: "object plugin",
    open,
    reopen: open,
    cleanup: async (context) => await plugin.testing?.destroy(await addressOf(context)),
    get endpoint() {
      return server;
    },
  };
}

/** The table is in this process. A list waits for an empty reply, so that a relay can hold it. */
function objectsOf(table: Table, prefix: string, url: string): ServerObjects {
  return {
    async list(after, signal) {
      await (await fetch(url, { signal })).arrayBuffer();
      const keys = [...table.keys()].filter(
        (key) => key.startsWith(prefix) && key > prefix + after,
      );
      return { keys: keys.map((key) => key.slice(prefix.length)) };
    },
    get: async (key) => table.get(prefix + key)?.slice(),
    async create(key, bytes) {
      if (table.has(prefix + key)) return false;
      table.set(prefix + key, Uint8Array.from(bytes));
      return true;
    },
    async remove(keys) {
      for (const key of keys) table.delete(prefix + key);
    },
  };
}

async function listen(): Promise<TcpEndpoint> {
  const listener = createServer({ keepAliveTimeout: 0 }, (_, response) => response.end());
  listener.on("connection", (socket) => socket.unref());
  await once(listener.listen(0, "127.0.0.1").unref(), "listening");
  return { host: "127.0.0.1", port: (listener.address() as AddressInfo).port };
}
