/** Follows the log of a store. */

import { isDeepStrictEqual } from "node:util";
import type { FeedEvent, StoreChange } from "@engenho/sdk";
import type { Redis } from "ioredis";
import { connect, rethrow, type Server } from "./connection.ts";
import { entryOf, type Keys, refOf } from "./layout.ts";

type LogRecord = [id: Buffer, change: [field: Buffer, value: Buffer]];

/** The last record that a handle has read since its load. It outlives a connection. */
export interface LastRead {
  record: LogRecord | undefined;
}

/** One script, so that the position and the records are from the same instant. */
const readLog = `return {
  redis.call("GET", KEYS[3]) or "0",
  redis.call("XRANGE", KEYS[2], ARGV[1], "+", "COUNT", 100)
}`;

export async function* follow(
  server: Server,
  keys: Keys,
  from: bigint,
  last: LastRead,
  signal: AbortSignal,
): AsyncGenerator<FeedEvent> {
  // A blocking read needs a connection of its own.
  const redis = await connect(server);
  const stop = (): void => redis.disconnect();
  signal.addEventListener("abort", stop);
  try {
    yield* readEvents(redis, keys, from, last, signal);
  } catch (error) {
    if (!signal.aborted) rethrow(error);
  } finally {
    signal.removeEventListener("abort", stop);
    if (redis.status !== "end") stop();
  }
}

async function* readEvents(
  redis: Redis,
  keys: Keys,
  from: bigint,
  last: LastRead,
  signal: AbortSignal,
): AsyncGenerator<FeedEvent> {
  // After a failover, new writes can reuse the positions of lost ones. A failover breaks the
  // connection, so one comparison for each connection is enough.
  const [record] = (await redis.xrangeBuffer(keys[1], `${from}`, `${from}`)) as LogRecord[];
  if (record && last.record?.[0].equals(record[0]) && !isDeepStrictEqual(record, last.record)) {
    yield { type: "gap", reason: "the server lost writes", isOtherHistory: true };
    return;
  }
  last.record = record;

  let position = from;
  while (!signal.aborted) {
    const reply = await redis.callBuffer("EVAL", readLog, 3, ...keys, `${position + 1n}`);
    const [latest, records] = reply as [Buffer, LogRecord[]];
    if (BigInt(latest.toString()) === position) {
      // Only waits. The next turn of the loop reads what was written.
      await redis.xreadBuffer("COUNT", 1, "BLOCK", 1_000, "STREAMS", keys[1], `${position}`);
    } else if (records[0]?.[0].toString() !== `${position + 1n}-0`) {
      yield { type: "gap", reason: "the log was trimmed, or the server lost writes" };
      return;
    }
    for (const next of records) {
      const [, [field, value]] = next;
      last.record = next;
      position += 1n;
      yield { type: "changes", position, changes: [changeOf(field.toString(), value)] };
    }
  }
}

function changeOf(field: string, value: Buffer): StoreChange {
  if (value.length === 0) return { type: "remove", ref: refOf(field) };
  return { type: "put", entry: entryOf(field, value) };
}
