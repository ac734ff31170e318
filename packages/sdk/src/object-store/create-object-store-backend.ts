/** Opens a store on an ObjectStore. */

import { checkTimeout } from "../backend/check-driver.ts";
import { createOwnBackend } from "../backend/create-backend.ts";
import { type BackendOptions, systemClock } from "../backend/index.ts";
import { observed } from "../backend/observed.ts";
import type { StoreBackend } from "../contract/index.ts";
import { checkObjectStore } from "./check-server.ts";
import { Connections } from "./connections.ts";
import { LogDriver } from "./log-driver.ts";
import { positionOf } from "./replica/log-state.ts";
import type { ServerObjects } from "./object-server.ts";
import type { ObjectStore } from "./object-store.ts";

/** Options for {@link createObjectStoreBackend}. A plugin can pass on the options of its `open`. */
export interface ObjectStoreOptions extends Omit<BackendOptions, "positions"> {
  /** If false, a store that does not exist is `not_found`. Default: true. */
  readonly create?: boolean | undefined;
  /**
   * If true, only `list` and `get` are called, and writes are `permission_denied`. Default: false.
   */
  readonly readOnly?: boolean | undefined;
  /**
   * The longest time between two checks for other clients' writes, in milliseconds. Default: 1,000,
   * and 10,000 after a minute without a write.
   */
  readonly pollMs?: number | undefined;
  /**
   * If true, `close` removes every deleted or replaced manifest from the objects, and rejects if it
   * cannot. That uploads the whole store. Default: false, and a handle that stays open removes each
   * within a day. A read-only handle does neither.
   */
  readonly purge?: boolean | undefined;
  /** Announces changes, like {@link ServerObjects.watch}. Default: only polling. */
  readonly watch?: ServerObjects["watch"] | undefined;
}

/** A private hook, through which the conformance suite calls the four methods directly. */
const objectsKey = Symbol.for("engenho.backend.objectStore");

/**
 * Opens a shared, linearizable store with atomic restores. It keeps a log of numbered objects, and
 * needs no lock. Its durability is `process` unless `capabilities` says otherwise. If opening
 * fails, `objects` is closed.
 *
 * @throws BackendError `unsupported` if `create` does not refuse an existing key, or if a later
 *   release wrote the store; `corrupt` if an object is damaged or missing. TypeError or RangeError
 *   for invalid arguments.
 *
 * @example
 * const store = await createObjectStoreBackend({ list, get, create, remove }, { name: "s3" });
 */
export async function createObjectStoreBackend(
  objects: ObjectStore,
  options: ObjectStoreOptions,
): Promise<StoreBackend> {
  const { create = true, readOnly = false, pollMs = 1_000, clock = systemClock, watch } = options;
  try {
    checkObjectStore(objects);
    checkTimeout("pollMs", pollMs);
    if (watch !== undefined && typeof watch !== "function")
      throw new TypeError("options.watch must be a function");
  } catch (error) {
    await objects?.close?.();
    throw error;
  }
  const purge = options.purge === true;
  const slowsDown = options.pollMs === undefined;
  const store = observed("objects", objects);
  const driver = new LogDriver(store, { create, readOnly, purge, pollMs, slowsDown, watch, clock });
  if (objects instanceof Connections) objects.onDrop = () => driver.noteDisconnect();
  const backend = await createOwnBackend(driver, {
    // Each poll already shows whether the system answers.
    idleSyncMs: Infinity,
    ...options,
    capabilities: { durability: "process", ...options.capabilities },
    positions: { of: positionOf },
  });
  return Object.defineProperty(backend, objectsKey, { value: store });
}
