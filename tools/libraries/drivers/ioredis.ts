/** Valkey through ioredis. */

import type { BackendPlugin } from "@engenho/sdk";
import { Redis } from "ioredis";
import { redisPlugin } from "./redis-plugin.ts";

export const plugin: BackendPlugin = redisPlugin(async ({ host, port }) => {
  const redis = new Redis({
    host,
    port,
    lazyConnect: true,
    // A write whose connection broke may have happened. It must fail, and never be sent again.
    maxRetriesPerRequest: 0,
    autoResendUnfulfilledCommands: false,
  });
  redis.on("error", () => {}); // the next command fails too
  try {
    await redis.connect();
  } catch (error) {
    redis.disconnect();
    throw error;
  }
  return {
    send: (command, ...args) => redis.callBuffer(command, ...args),
    close: () => redis.disconnect(),
  };
});
