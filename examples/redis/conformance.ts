/**
 * A subject file for the Redis backend. Unlike `conformance redis://…`, it can also break connections.
 * Run `REDIS_STORE=redis://127.0.0.1:6379/test conformance ./conformance.ts`.
 */

import { createHash } from "node:crypto";
import { defineSubject, type StoreContext, type Subject } from "@engenho/conformance";
import type { StoreBackend } from "@engenho/sdk";
import { createRedisBackend } from "./src/backend.ts";
import { optionsOf, scratchStores, withStore } from "./src/plugin.ts";

/** Each store of the suite has its own directory, so the directory's hash names the store. */
function addressOf({ directory }: StoreContext): string {
  const name = createHash("sha256").update(directory).digest("hex").slice(0, 16);
  return scratchStores.scratch(process.env["REDIS_STORE"] ?? "redis://127.0.0.1/test", name);
}

function open(context: StoreContext): Promise<StoreBackend> {
  return createRedisBackend(optionsOf(addressOf(context), process.env));
}

const subject: Subject = defineSubject({
  name: "redis",
  open,
  reopen: open,
  async crash(context, survivor) {
    await scratchStores.copy(addressOf(context), addressOf(survivor));
    return await open(survivor);
  },
  cleanup: (context) => scratchStores.destroy(addressOf(context)),
  compact: (context) => scratchStores.compact(addressOf(context)),
  disconnect: (context) =>
    withStore(addressOf(context), async (redis) => {
      // Connections are named after their store. KILL spares the connection that sends it.
      const clients = String(await redis.client("LIST"));
      const ids = clients.matchAll(
        new RegExp(`^id=(\\d+) .* name=${redis.options.connectionName} `, "gm"),
      );
      for (const [, id = ""] of ids) await redis.client("KILL", "ID", id);
    }),
  damage: { truncate: (context, ref) => scratchStores.truncate(addressOf(context), ref) },
  module: import.meta.url,
});

export default subject;
