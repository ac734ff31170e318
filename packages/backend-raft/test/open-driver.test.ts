/** How a store's options configure the SDK. */

import { setTimeout as sleep } from "node:timers/promises";
import type { Driver, FeedEvent } from "@engenho/sdk";
import { expect, test } from "vitest";
import { openDriver } from "../src/open-driver.ts";
import type { RaftDriver } from "../src/raft-driver.ts";

// Later than the time that is allowed to replace a silent connection. A store has no clock option.
async function* lateChanges(signal: AbortSignal): AsyncGenerator<FeedEvent> {
  await sleep(16_500, undefined, { signal });
  yield { type: "changes", position: 1n, changes: [] };
  await sleep(3_600_000, undefined, { signal });
}

test("an operation waits up to `timeoutMs` for a slow change stream", async () => {
  const driver: Driver = {
    load: async () => ({ entries: [], position: 0n }),
    put: async () => {},
    remove: async () => {},
    changes: async (_, signal) => lateChanges(signal),
    sync: async () => 1n,
    close: async () => {},
  };
  await using store = await openDriver(driver as RaftDriver, { timeoutMs: 100_000 });
  expect((await store.list("Pod", undefined, "yaml")).items).toEqual([]);
});
