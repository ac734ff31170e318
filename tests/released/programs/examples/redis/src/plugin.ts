/**
 * The address `redis://host:6379/store?db=0`. The password comes from `REDISCLI_AUTH`, as for
 * redis-cli.
 */

import {
  type BackendPlugin,
  invalidAddress,
  parameter,
  parseAddress,
  type PluginTesting,
} from "@engenho/sdk";
import type { Redis } from "ioredis";
import { createRedisBackend, type RedisBackendOptions } from "./backend.ts";
import { connect } from "./connection.ts";
import { fieldOf, type Keys, keysOf } from "./layout.ts";

const copyScript = `for i = 1, 3 do redis.call("COPY", KEYS[i], KEYS[i + 3], "REPLACE") end`;

/** Lets the suite create, copy, corrupt and remove stores next to the one at an address. */
const scratchStores: PluginTesting = {
  scratch: (address, name) => address.replace(/(?=\?)|$/, `.scratch-${name}`),
  destroy: (address) => withStore(address, (redis, keys) => redis.del(...keys)),
  copy(from, to) {
    const targets = keysOf(optionsOf(to, process.env).store);
    return withStore(from, (redis, keys) => redis.eval(copyScript, 6, ...keys, ...targets));
  },
  compact: (address) => withStore(address, (redis, [, log]) => redis.xtrim(log, "MAXLEN", 0)),
  truncate: (address, ref) =>
    withStore(address, async (redis, [entries]) => {
      const value = (await redis.hgetBuffer(entries, fieldOf(ref))) ?? Buffer.alloc(0);
      await redis.hset(entries, fieldOf(ref), value.subarray(0, -10));
    }),
};

export const plugin: BackendPlugin = {
  version: 1,
  help: [["redis://host:6379/store", "a store in Redis or Valkey; parameters: db, user"]],
  parse(address, { environment }) {
    const { server, store } = optionsOf(address, environment);
    return {
      key: `redis://${server.host}:${server.port}/${store}?db=${server.db}`,
      // The suite breaks connections by passing a relay as `endpoint`.
      endpoint: { host: server.host, port: server.port },
      open: ({ create, defaultNamespace, endpoint }) =>
        createRedisBackend({ server: { ...server, ...endpoint }, store, create, defaultNamespace }),
    };
  },
  testing: scratchStores,
};

export function optionsOf(address: string, environment: NodeJS.ProcessEnv): RedisBackendOptions {
  const { target, parameters } = parseAddress(address, {
    db: parameter.integer,
    user: parameter.text,
  });
  const [, host, port = "6379", store] = /^\/\/([\w.-]+)(?::(\d+))?\/([\w.-]+)$/.exec(target) ?? [];
  if (host === undefined || store === undefined) {
    throw invalidAddress("write redis://host:6379/store, and put a password in REDISCLI_AUTH");
  }
  const { db = 0, user: username } = parameters;
  const password = environment["REDISCLI_AUTH"];
  return {
    server: { host, port: Number(port), db, username, password },
    store,
  };
}

/** Runs commands on the keys of a store, bypassing the backend. */
async function withStore(
  address: string,
  action: (redis: Redis, keys: Keys) => Promise<unknown>,
): Promise<void> {
  const { server, store } = optionsOf(address, process.env);
  const redis = await connect(server);
  try {
    await action(redis, keysOf(store));
  } finally {
    redis.disconnect();
  }
}
