/** A shared store in Valkey, on any client. Its address is `redis://host:port/store`. */

import {
  BackendError,
  type BackendPlugin,
  createBackend,
  type Driver,
  type Expected,
  type LogRecord,
  type ResourceRef,
  type TcpEndpoint,
  withPolling,
  type Written,
} from "@engenho/sdk";
import { entryOf, keyOf, refOf, valueOf } from "./layout.ts";

/** One connection, which reconnects but never sends a command twice. */
export interface RedisClient {
  /** Strings in the reply are Buffers. */
  send(command: string, ...args: (string | Buffer)[]): Promise<unknown>;
  close(): void;
}

type Keys = readonly [entries: string, log: string, position: string];
type StreamRecord = [id: Buffer, change: [key: Buffer, value: Buffer]];

/** Compares, writes and logs in one atomic step. An empty value removes the entry. */
const writeScript = `
  local key, expected, value = unpack(ARGV)
  local old = redis.call("HGET", KEYS[1], key)
  local found = old and string.match(old, "^[^\\n]*") or "absent"
  if expected ~= "" and expected ~= found then return {} end
  if value == "" then redis.call("HDEL", KEYS[1], key) else redis.call("HSET", KEYS[1], key, value) end
  local position = redis.call("INCR", KEYS[3])
  redis.call("XADD", KEYS[2], "MAXLEN", "~", 1000, position .. "-0", key, value)
  return {position, old and 1 or 0}`;

/** In a script, a hash is a flat list in every version of the protocol. */
const loadScript = `return {redis.call("GET", KEYS[3]), redis.call("HGETALL", KEYS[1])}`;

const copyScript = `for i = 1, 3 do redis.call("COPY", KEYS[i], KEYS[i + 3], "REPLACE") end`;

export function redisPlugin(connect: (server: TcpEndpoint) => Promise<RedisClient>): BackendPlugin {
  async function using(
    address: string,
    action: (client: RedisClient, keys: Keys) => Promise<unknown>,
  ): Promise<void> {
    const client = await connect(serverOf(address));
    try {
      await action(client, keysOf(address));
    } finally {
      client.close();
    }
  }

  return {
    version: 1,
    help: [["redis://host:port/store", "a store in Valkey"]],
    parse: (address) => ({
      key: address,
      endpoint: serverOf(address),
      async open({ create, defaultNamespace, endpoint = serverOf(address) }) {
        const driver = driverOf(await connect(endpoint).catch(rethrow), keysOf(address), create);
        const capabilities = { durability: "process" } as const;
        return await createBackend(driver, { name: "redis", capabilities, defaultNamespace });
      },
    }),
    testing: {
      scratch: (address, name) => `${address}-${name}`,
      destroy: (address) => using(address, (client, keys) => client.send("DEL", ...keys)),
      copy: (from, to) =>
        using(from, (client, keys) => client.send("EVAL", copyScript, "6", ...keys, ...keysOf(to))),
      compact: (address) =>
        using(address, (client, [, log]) => client.send("XTRIM", log, "MAXLEN", "0")),
      truncate: (address, ref) =>
        using(address, async (client, [entries]) => {
          const value = (await client.send("HGET", entries, keyOf(ref))) as Buffer;
          await client.send("HSET", entries, keyOf(ref), value.subarray(0, -10));
        }),
    },
  };
}

function driverOf(client: RedisClient, keys: Keys, create: boolean): Driver {
  const [, log, head] = keys;
  const send: RedisClient["send"] = (...command) => client.send(...command).catch(rethrow);
  async function write(ref: ResourceRef, expected: Expected, value: Buffer | ""): Promise<Written> {
    const reply = await send("EVAL", writeScript, "3", ...keys, keyOf(ref), expected ?? "", value);
    const [position, existed] = reply as number[];
    if (position === undefined) throw new BackendError("conflict", "revision mismatch");
    return { position: BigInt(position), replaced: existed === 1 };
  }
  return withPolling(
    {
      async load() {
        if (create) await send("SETNX", head, "0");
        const reply = await send("EVAL", loadScript, "3", ...keys);
        const [position, fields] = reply as [Buffer | null, Buffer[]];
        if (!position) throw new BackendError("not_found", "the store does not exist");
        const entries = fields.flatMap((value, index) =>
          index % 2 === 0 ? [] : [entryOf(String(fields[index - 1]), value)],
        );
        return { position: BigInt(String(position)), entries };
      },
      put: (entry, expected) => write(entry.ref, expected, valueOf(entry)),
      remove: (ref, expected) => write(ref, expected, ""),
      close: async () => client.close(),
    },
    {
      latest: async () => BigInt(((await send("GET", head)) as Buffer | null)?.toString() ?? 0),
      async readAfter(position) {
        const records = await send("XRANGE", log, `${position + 1n}`, "+", "COUNT", "100");
        return (records as StreamRecord[]).map(recordOf);
      },
    },
  );
}

function recordOf([id, [key, value]]: StreamRecord): LogRecord {
  const position = BigInt(Number.parseInt(String(id), 10));
  if (value.length === 0)
    return { position, changes: [{ type: "remove", ref: refOf(String(key)) }] };
  return { position, changes: [{ type: "put", entry: entryOf(String(key), value) }] };
}

function serverOf(address: string): TcpEndpoint {
  const { hostname, port } = new URL(address);
  return { host: hostname, port: Number(port) };
}

function keysOf(address: string): Keys {
  const store = new URL(address).pathname;
  return [`${store}:entries`, `${store}:log`, `${store}:position`];
}

function rethrow(cause: unknown): never {
  throw new BackendError("unavailable", (cause as Error).message, { cause });
}
