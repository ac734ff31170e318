/** Two `engenho serve` processes on one bucket, one of them 10 ms away. */

import { checkTwoServers } from "@engenho/testbed/faults";
import { expect, test } from "vitest";
import { addressOf, backendFlags, environment, running } from "./server.ts";

const isSoak = process.env["SOAK"] === "true";

test.skipIf(running === undefined)("their clients see a linearizable history", async () => {
  const { writes, violations } = await checkTwoServers({
    endpoint: { host: "127.0.0.1", port: running?.port ?? 0 },
    addressAt: ({ port }) => addressOf("served", port),
    flags: backendFlags,
    environment,
    requests: isSoak ? 100 : 40,
    kills: isSoak ? 3 : 0,
  });
  expect(violations).toEqual([]);
  expect(writes).toBeGreaterThan(10);
});
