/** Connections to the server, and the errors of their commands. */

import { BackendError, type TcpEndpoint } from "@engenho/sdk";
import { Redis, type RedisOptions } from "ioredis";

export type Server = TcpEndpoint & Pick<RedisOptions, "db" | "username" | "password">;

export async function connect(server: Server): Promise<Redis> {
  const redis = new Redis({
    ...server,
    lazyConnect: true,
    // A write whose connection broke may have happened. It must fail, and never be sent again.
    maxRetriesPerRequest: 0,
    autoResendUnfulfilledCommands: false,
    disconnectTimeout: 0,
    // The SDK limits neither writes nor the first load. This limit counts only silence.
    socketTimeout: 30_000,
  });
  // connect() only rejects with "Connection is closed". The cause comes as an event.
  let cause: unknown;
  redis.on("error", (error) => (cause = error));
  await redis.connect().catch((error: unknown) => (cause ??= error));
  if (cause === undefined) return redis;
  redis.disconnect();
  return rethrow(cause);
}

/**
 * `unavailable` has the outcome `unknown`, so the SDK finds out whether a write happened before it
 * continues.
 */
export function rethrow(cause: unknown): never {
  const { message } = cause as Error;
  const isDenied = /^(?:NOAUTH|WRONGPASS|NOPERM) /.test(message);
  throw new BackendError(isDenied ? "permission_denied" : "unavailable", `Redis: ${message}`, {
    cause,
  });
}
