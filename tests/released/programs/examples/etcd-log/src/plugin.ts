/** A shared store in etcd, through its JSON gateway. */

import { BackendError, type BackendPlugin } from "@engenho/sdk";
import { createObjectStorePlugin } from "@engenho/sdk/object-store";

type Reply = { kvs?: { key: string; value?: string }[]; more?: boolean; succeeded?: boolean };
const base64 = (data: string | Uint8Array): string => Buffer.from(data).toString("base64");

export const plugin: BackendPlugin = createObjectStorePlugin({
  scheme: "etcd-log",
  port: 2379,
  maxObjectBytes: 1_000_000,
  connect({ host, port, store }) {
    const url = `http://${host.includes(":") ? `[${host}]` : host}:${port}/v3`;
    const keyOf = (key: string): string => base64(`${store}/${key}`);
    const range_end = base64(`${store}0`); // "0" follows "/"
    async function post(path: string, body: object, signal: AbortSignal): Promise<Response> {
      const reply = await fetch(url + path, { method: "POST", body: JSON.stringify(body), signal });
      if (reply.ok) return reply;
      const text = await reply.text(); // several of etcd's errors share each status
      if ([401, 403].includes(reply.status) || /user name|authentication|auth store/.test(text))
        throw new BackendError("permission_denied", text);
      if (/too large|larger than max/.test(text)) throw new BackendError("too_large", text);
      if (!text.includes("space exceeded")) throw new BackendError("unavailable", text);
      const reason = "etcd's quota is full (once there is room, run etcdctl alarm disarm)";
      throw new BackendError("no_space", reason, { outcome: "unknown" }); // it may still write
    }
    const call = async (path: string, body: object, signal: AbortSignal): Promise<Reply> =>
      (await (await post(path, body, signal)).json()) as Reply;
    return {
      async list(after, signal) {
        const range = { key: keyOf(`${after}\0`), range_end, keys_only: true, limit: 1_000 };
        const { kvs = [], more } = await call("/kv/range", range, signal);
        return { keys: kvs.map(({ key }) => atob(key).slice(store.length + 1)), more };
      },
      async get(key, signal) {
        const [found] = (await call("/kv/range", { key: keyOf(key) }, signal)).kvs ?? [];
        return found && Buffer.from(found.value ?? "", "base64");
      },
      async create(key, bytes, signal) {
        const compare = [{ key: keyOf(key), target: "CREATE", create_revision: 0 }];
        const success = [{ request_put: { key: keyOf(key), value: base64(bytes) } }];
        return (await call("/kv/txn", { compare, success }, signal)).succeeded === true;
      },
      async remove(keys, signal) {
        const deletes = keys.map((key) => ({ request_delete_range: { key: keyOf(key) } }));
        while (deletes.length > 0)
          await call("/kv/txn", { success: deletes.splice(0, 128) }, signal); // etcd's limit
      },
      async watch(signal) {
        const create_request = { key: keyOf(""), range_end, filters: ["NODELETE"] };
        return (await post("/watch", { create_request }, signal)).body as ReadableStream;
      },
    };
  },
});
