/** Makes a StoreBackend of a Driver. */

import {
  BackendError,
  defaultCapabilities,
  type Capabilities,
  type StoreBackend,
} from "../contract/index.ts";
import { createAdapterRegistry, type FormatAdapter } from "../adapters/index.ts";
import { type Clock, systemClock } from "./async/clock.ts";
import { nextTurn } from "./async/next-turn.ts";
import { checkClaims, checkDriver, checkTimeout } from "./check-driver.ts";
import { CoreBackend } from "./core-backend.ts";
import { type Driver, StoreFailedError } from "./driver.ts";
import { ChangeStream, type ChangeStreamParts, isFollowed } from "./changes/change-stream.ts";
import { StreamUpdater } from "./changes/stream-updater.ts";
import { DirectUpdater } from "./changes/direct-updater.ts";
import { Domain } from "./domain.ts";
import type { CacheUpdater } from "./changes/cache-updater.ts";
import { Lifecycle } from "./lifecycle.ts";
import type { PositionSource } from "./positions.ts";
import { StoreState } from "./store-state.ts";

/** What `createBackend` needs beside the driver. */
export interface BackendOptions {
  /** Which backend this is, for people: it stands in every error. */
  readonly name: string;
  /**
   * The claims that differ from `defaultCapabilities`. With `replaceAll`, restore is `atomic`; with `changes`,
   * `externalWrites` is true, `sharing` is `shared`, and reads are `read-your-writes` if there is no `sync`.
   */
  readonly capabilities?: Partial<Omit<Capabilities, "contract">>;
  /**
   * The namespace of what names none, as kubectl has one: in every verb, for the namespaced kinds that Kubernetes itself has.
   * Other kinds stay without. Where `capabilities.kinds` lists the kinds, each has its own. Default: none.
   */
  readonly defaultNamespace?: string | undefined;
  /** Shows the system's positions to readers, which is the claim `position`. Default: none. */
  readonly positions?: PositionSource | undefined;
  /** Formats beside yaml, json, hcl and native, or in place of one of them. */
  readonly adapters?: readonly FormatAdapter[];
  /**
   * How long close waits for accepted writes, in milliseconds; then they are reported `unknown`. As long again for the
   * driver's `changes` to end. Positive; Infinity is without limit. Default 10,000.
   */
  readonly closeTimeoutMs?: number;
  /**
   * How long the driver's `changes` may be lost, in milliseconds, or tell nothing while somebody waits for them. Then
   * watches reject and every verb is `unavailable`, until they are there again. `sync` has as long to answer. Positive;
   * Infinity is without limit. Default 10,000; trouble that is not `retryable` is not waited for.
   */
  readonly feedTimeoutMs?: number;
  /** For tests: what these times, and pauses, are measured by. Default: the real time. */
  readonly clock?: Clock;
}

/**
 * Loads what the driver has stored and opens it as a backend. A load that fails closes the driver.
 *
 * @throws BackendError with verb `open`: the driver's own, or `internal`. TypeError for options or a
 * driver that can't be.
 *
 * @example
 * const backend = await createBackend(myDriver, { name: "my-store", capabilities: { durability: "process" } });
 */
export async function createBackend(
  driver: Driver,
  options: BackendOptions,
): Promise<StoreBackend> {
  try {
    return await openBackend(driver, options);
  } catch (error) {
    // What went wrong first is what the caller should learn.
    try {
      await driver.close();
    } catch {}
    // As in verbs: a caller may retry at once.
    if (BackendError.is(error) && error.retryable) await nextTurn();
    throw error;
  }
}

async function openBackend(driver: Driver, options: BackendOptions): Promise<StoreBackend> {
  const { name, adapters = [], closeTimeoutMs = 10_000, feedTimeoutMs = 10_000 } = options;
  const { clock = systemClock, positions } = options;
  checkDriver(driver);
  if (positions !== undefined && (positions.next === undefined) !== isFollowed(driver))
    throw new TypeError("positions need either positions.next or driver.changes");
  checkTimeout("closeTimeoutMs", closeTimeoutMs);
  checkTimeout("feedTimeoutMs", feedTimeoutMs);
  const registry = createAdapterRegistry(adapters);
  const capabilities: Capabilities = deepFreeze({
    ...defaultCapabilities,
    restore: driver.replaceAll === undefined ? "resumable" : "atomic",
    externalWrites: driver.changes !== undefined,
    ...(driver.changes === undefined ? {} : { sharing: "shared" as const }),
    reads: driver.changes === undefined || driver.sync ? "linearizable" : "read-your-writes",
    formats: registry.formats,
    selection: true,
    ...structuredClone(options.capabilities),
    // Whatever the options say: they may be the claims of another backend, which this one wraps.
    position: positions !== undefined,
  });
  checkClaims(capabilities, driver, registry.formats);
  // Whatever the options get wrong is said before the store is opened.
  const domain = new Domain(capabilities, options.defaultNamespace);
  const state = new StoreState(
    registry,
    domain,
    clock,
    driver.mintRevision?.bind(driver),
    positions,
  );
  const lifecycle = new Lifecycle(name);
  lifecycle.whenFailed(() => state.broadcaster.end(lifecycle.watchFailure()));
  try {
    const followed = await openStore(driver, feedTimeoutMs, { state, lifecycle, clock });
    return new CoreBackend({
      ...followed,
      name,
      capabilities,
      domain,
      driver,
      state,
      lifecycle,
      closeTimeoutMs,
      clock,
    });
  } catch (error) {
    throw openFailure(error, name);
  }
}

/** Reads what is there and, where others write too, begins to follow it. */
async function openStore(
  driver: Driver,
  timeoutMs: number,
  parts: Pick<ChangeStreamParts, "state" | "lifecycle" | "clock">,
): Promise<{ readonly feed: ChangeStream | undefined; readonly updater: CacheUpdater }> {
  const { state, lifecycle, clock } = parts;
  const began = clock.now();
  const position = await state.load(driver);
  const loadMs = clock.now() - began;
  if (!isFollowed(driver) || position === undefined)
    return { feed: undefined, updater: new DirectUpdater(driver, state, clock) };
  const feed = await ChangeStream.open({ ...parts, driver, position, timeoutMs, loadMs });
  return { feed, updater: new StreamUpdater({ driver, feed, state, lifecycle }) };
}

function openFailure(error: unknown, backend: string): BackendError {
  if (!(error instanceof StoreFailedError))
    return BackendError.from(error, { backend, verb: "open" });
  return new BackendError("unavailable", error.message, { backend, verb: "open", cause: error });
}

function deepFreeze<T>(value: T): T {
  if (typeof value !== "object" || value === null || Object.isFrozen(value)) return value;
  for (const part of Object.values(value)) deepFreeze(part);
  return Object.freeze(value);
}
