/** A shared store in Valkey, on any client. Its address is `redis://host:port/store`. */

import { randomUUID } from "node:crypto";
import {
  BackendError,
  type BackendPlugin,
  createBackend,
  type Driver,
  type Expected,
  type LogHead,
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

type Keys = readonly [entries: string, log: string, head: string];
type StreamRecord = [
  id: Buffer,
  fields: [key: Buffer, value: Buffer, id: Buffer, previousId: Buffer],
];

/** Compares, writes and logs in one atomic step. An empty value removes the entry. */
const writeScript = `
  local key, expected, value, commitId = unpack(ARGV)
  local old = redis.call("HGET", KEYS[1], key)
  local found = old and string.match(old, "^[^\\n]*") or "absent"
  if expected ~= "" and expected ~= found then return {} end
  if value == "" then redis.call("HDEL", KEYS[1], key) else redis.call("HSET", KEYS[1], key, value) end
  local previousId = redis.call("HGET", KEYS[3], "commitId")
  local position = redis.call("HINCRBY", KEYS[3], "position", 1)
  redis.call("HSET", KEYS[3], "commitId", commitId)
  redis.call("XADD", KEYS[2], "MAXLEN", "~", 1000, position .. "-0", key, value, commitId, previousId)
  return {position, old and 1 or 0, previousId}`;

/** In a script, a hash is a flat list in every version of the protocol. */
const loadScript = `
  if ARGV[1] ~= "" and redis.call("EXISTS", KEYS[3]) == 0 then
    redis.call("HSET", KEYS[3], "position", 0, "commitId", ARGV[1])
  end
  return {redis.call("HMGET", KEYS[3], "position", "commitId"), redis.call("HGETALL", KEYS[1])}`;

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
    const commitId = randomUUID();
    const args = [keyOf(ref), expected ?? "", value, commitId];
    const reply = await send("EVAL", writeScript, "3", ...keys, ...args);
    const [position, existed, previousId] = reply as [number?, number?, Buffer?];
    if (position === undefined) throw new BackendError("conflict", "revision mismatch");
    const previousCommitId = String(previousId);
    return { position: BigInt(position), replaced: existed === 1, commitId, previousCommitId };
  }
  return withPolling(
    {
      async load() {
        const reply = await send("EVAL", loadScript, "3", ...keys, create ? randomUUID() : "");
        const [last, fields] = reply as [unknown, Buffer[]];
        const entries = fields.flatMap((value, index) =>
          index % 2 === 0 ? [] : [entryOf(String(fields[index - 1]), value)],
        );
        return { ...headOf(last), entries };
      },
      put: (entry, expected) => write(entry.ref, expected, valueOf(entry)),
      remove: (ref, expected) => write(ref, expected, ""),
      close: async () => client.close(),
    },
    {
      latest: async () => headOf(await send("HMGET", head, "position", "commitId")),
      async readAfter(position) {
        const records = await send("XRANGE", log, `${position + 1n}`, "+", "COUNT", "100");
        return (records as StreamRecord[]).map(recordOf);
      },
    },
  );
}

function headOf(reply: unknown): LogHead {
  const [position, commitId] = reply as (Buffer | null)[];
  if (!position) throw new BackendError("not_found", "the store does not exist");
  return { position: BigInt(String(position)), commitId: String(commitId) };
}

function recordOf([id, [key, value, commitId, previousId]]: StreamRecord): LogRecord {
  return {
    position: BigInt(Number.parseInt(String(id), 10)),
    commitId: String(commitId),
    previousCommitId: String(previousId),
    changes: [
      value.length === 0
        ? { type: "remove", ref: refOf(String(key)) }
        : { type: "put", entry: entryOf(String(key), value) },
    ],
  };
}

function serverOf(address: string): TcpEndpoint {
  const { hostname, port } = new URL(address);
  return { host: hostname, port: Number(port) };
}

function keysOf(address: string): Keys {
  const store = new URL(address).pathname;
  return [`${store}:entries`, `${store}:log`, `${store}:head`];
}

function rethrow(cause: unknown): never {
  throw new BackendError("unavailable", (cause as Error).message, { cause });
}
