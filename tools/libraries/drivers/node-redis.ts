/** Valkey through node-redis. */

import type { BackendPlugin } from "@engenho/sdk";
import { createClient, RESP_TYPES } from "redis";
import { redisPlugin } from "./redis-plugin.ts";

const typeMapping = { [RESP_TYPES.BLOB_STRING]: Buffer };

export const plugin: BackendPlugin = redisPlugin(async ({ host, port }) => {
  const client = createClient({ socket: { host, port }, disableOfflineQueue: true });
  client.on("error", () => {}); // the next command fails too
  await client.connect();
  return {
    send: (...command) => client.sendCommand(command, { typeMapping }),
    close: () => client.destroy(),
  };
});
