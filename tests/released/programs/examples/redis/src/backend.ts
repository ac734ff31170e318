/** A store in Redis or Valkey that any number of processes can share. */

import {
  BackendError,
  createBackend,
  type Driver,
  type Expected,
  type ResourceRef,
  type StoreBackend,
  type Written,
} from "@engenho/sdk";
import { follow, type LastRead } from "./changes.ts";
import { connect, rethrow, type Server } from "./connection.ts";
import { entryOf, fieldOf, keysOf, valueOf } from "./layout.ts";

export interface RedisBackendOptions {
  readonly server: Server;
  /** The name of the store, which is part of its keys. */
  readonly store: string;
  /** Whether a store that does not exist is created. Default: true. */
  readonly create?: boolean;
  readonly defaultNamespace?: string;
}

/** Compares, writes and logs in one atomic step. An empty value removes the entry. */
const writeScript = `
  local field, expected, value = unpack(ARGV)
  local old = redis.call("HGET", KEYS[1], field)
  local found = old and string.match(old, "^[^\\n]*") or "absent"
  if expected ~= "" and expected ~= found then return nil end

  if value == "" then redis.call("HDEL", KEYS[1], field) else redis.call("HSET", KEYS[1], field, value) end
  local position = redis.call("INCR", KEYS[3])
  redis.call("XADD", KEYS[2], "MAXLEN", "~", 1000, position .. "-0", field, value)
  return {position, old and 1 or 0}`;

export async function createRedisBackend(options: RedisBackendOptions): Promise<StoreBackend> {
  const { server, store, create = true, defaultNamespace } = options;
  const keys = keysOf(store);
  const [entriesKey, , positionKey] = keys;
  const redis = await connect(server);
  const last: LastRead = { record: undefined };

  async function write(ref: ResourceRef, expected: Expected, value: Buffer | ""): Promise<Written> {
    const reply = await redis
      .eval(writeScript, 3, ...keys, fieldOf(ref), expected ?? "", value)
      .catch(rethrow);
    if (reply === null)
      throw new BackendError("conflict", "revision mismatch", { outcome: "none" });
    const [position, existed] = reply as [number, number];
    return { position: BigInt(position), replaced: existed === 1 };
  }

  const driver: Driver = {
    async load() {
      last.record = undefined;
      if (create) await redis.setnx(positionKey, 0).catch(rethrow);
      // The position comes first. The SDK uses the log to catch up with writes that happen in
      // between.
      const position = await redis.get(positionKey).catch(rethrow);
      if (position === null) throw new BackendError("not_found", `there is no store "${store}"`);
      const fields = await redis.hgetallBuffer(entriesKey).catch(rethrow);
      const entries = Object.entries(fields).map(([field, value]) => entryOf(field, value));
      return { position: BigInt(position), entries };
    },
    put: (entry, expected) => write(entry.ref, expected, valueOf(entry)),
    remove: (ref, expected) => write(ref, expected, ""),
    changes: async (from, signal) => follow(server, keys, from, last, signal),
    sync: async () => BigInt((await redis.get(positionKey).catch(rethrow)) ?? 0),
    close: async () => redis.disconnect(),
  };
  // Writes outlive this process. Whether they survive a crash of the server depends on its
  // configuration.
  const capabilities = { durability: "process" } as const;
  return await createBackend(driver, { name: "redis", capabilities, defaultNamespace });
}
