/** Valkey, the open-source continuation of Redis, for the Redis example. */

import type { ServerKind } from "./server-kind.ts";

/**
 * `ENGENHO_VALKEY` may also name a `redis-server`. The example needs `COPY`, which came with Redis
 * 6.2.
 */
export const valkey: ServerKind = {
  name: "valkey-server",
  variable: "ENGENHO_VALKEY",
  minimumVersion: "6.2.0",
  versionArguments: ["--version"],
  versionPattern: / v=(\S+)/,
  conda: { package: "valkey-server", version: "9.1.0" },
};
