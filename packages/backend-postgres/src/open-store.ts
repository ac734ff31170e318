/** Puts the driver together. Start here to see how a backend on a log is built. */

import {
  BackendError,
  type BackendOptions,
  batchWrites,
  createBackend,
  type Driver,
  type StoreBackend,
  withPolling,
} from "@engenho/sdk";
import type { Settings } from "./client/address.ts";
import { Connection } from "./client/connection.ts";
import { Dialer } from "./client/dialer.ts";
import { Notifier } from "./notifier.ts";
import { prepareStore } from "./prepare-store.ts";
import { positionOf } from "./rows.ts";
import { StoreReader } from "./store-reader.ts";
import { StoreWriter } from "./store-writer.ts";

const trimEveryMs = 60_000;

export function openStore(
  settings: Settings,
  create: boolean,
  options: Omit<BackendOptions, "name">,
): Promise<StoreBackend> {
  return createBackend(createDriver(settings, create), {
    feedTimeoutMs: Math.max(10_000, settings.timeoutMs),
    ...options,
    name: "postgres",
    capabilities: { durability: "process" },
    positions: { of: positionOf },
  });
}

function createDriver(settings: Settings, create: boolean): Driver {
  // Two connections, so that a read never waits for a commit.
  const dialer = new Dialer(settings);
  const forReads = new Connection(
    dialer,
    settings.timeoutMs,
    settings.listen ? notified : undefined,
  );
  const forWrites = new Connection(dialer, settings.timeoutMs);
  const reader = new StoreReader(forReads, settings);
  const writer = new StoreWriter(forWrites, settings);
  const notifier = new Notifier(forReads, `${writer.id} ${settings.store}`);
  // Every commit trims too, and reports a failure to its caller.
  const trimming = setInterval(() => void writer.trim().catch(() => {}), trimEveryMs).unref();
  let isPrepared = false;

  function notified(payload: string): void {
    if (payload.endsWith(` ${settings.store}`) && !payload.startsWith(writer.id)) driver.wake();
  }

  function announce<T>(committed: T): T {
    if (settings.listen) notifier.notify();
    return committed;
  }

  /** The other connection is probably dead too. A write on it would have an unknown outcome. */
  function readFailed(error: unknown): never {
    if (BackendError.is(error, "unavailable")) forWrites.dropIfIdle();
    throw error;
  }

  const driver = withPolling(
    {
      async load(signal) {
        if (!isPrepared) {
          const { hasCountColumns } = await prepareStore(forReads, settings, create);
          if (!hasCountColumns) writer.addCountBeforeWriting();
          isPrepared = true;
        }
        return await reader.load(signal).catch(readFailed);
      },
      ...batchWrites((writes) => writer.writeMany(writes).then(announce)),
      replaceAll: (entries) => writer.replaceAll(entries).then(announce),
      async close() {
        clearInterval(trimming);
        await notifier.close();
        await Promise.all([forReads.close(), forWrites.close()]);
      },
    },
    {
      async latest(signal) {
        // The SDK asks this to learn the outcome of a failed write, so that outcome must be final.
        await writer.settleLostRequest(signal);
        return await reader.latest(signal).catch(readFailed);
      },
      readAfter: (position, signal) => reader.readAfter(position, signal).catch(readFailed),
      pollMs: settings.pollMs,
    },
  );
  return driver;
}
