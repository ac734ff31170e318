/** Follows the log of a store. */

import type { FeedEvent, StoreChange } from "@engenho/sdk";
import type { Redis } from "ioredis";
import { connect, rethrow, type Server } from "./connection.ts";
import { entryOf, type Keys, refOf } from "./layout.ts";

type LogRecord = [id: Buffer, change: [field: Buffer, value: Buffer]];

/** One script, so that the position and the records are from the same instant. */
const readLog = `return {
  redis.call("GET", KEYS[3]) or "0",
  redis.call("XRANGE", KEYS[2], ARGV[1], "+", "COUNT", 100)
}`;

export async function* follow(
  server: Server,
  keys: Keys,
  from: bigint,
  signal: AbortSignal,
): AsyncGenerator<FeedEvent> {
  // A blocking read needs a connection of its own.
  const redis = await connect(server);
  const stop = (): void => redis.disconnect();
  signal.addEventListener("abort", stop);
  try {
    yield* readEvents(redis, keys, from, signal);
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
  signal: AbortSignal,
): AsyncGenerator<FeedEvent> {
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
    for (const [, [field, value]] of records) {
      position += 1n;
      yield { type: "changes", position, changes: [changeOf(field.toString(), value)] };
    }
  }
}

function changeOf(field: string, value: Buffer): StoreChange {
  if (value.length === 0) return { type: "remove", ref: refOf(field) };
  return { type: "put", entry: entryOf(field, value) };
}
