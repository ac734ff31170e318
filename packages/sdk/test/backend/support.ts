/** Shared helpers for the backend tests. */

import {
  BackendError,
  createBackend,
  type Driver,
  encodeEnvelope,
  type ResourceRef,
  type StoreBackend,
} from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";

/** Shorter than every other timeout in these tests. */
export const closeTimeoutMs = 1_000;

export function ref(name: string): ResourceRef {
  return { kind: "Job", name, namespace: "default" };
}

export function body(name: string, payload: string = "1"): Uint8Array {
  return encodeEnvelope({ ref: ref(name), payload: new TextEncoder().encode(payload) });
}

/** Opens a backend on a manual clock, so nothing times out on a slow machine. */
export async function open(
  driver: Driver,
  clock: ManualClock = new ManualClock(),
): Promise<StoreBackend> {
  const backend = await createBackend(driver, { name: "test", closeTimeoutMs, clock });
  // After a test failure, a write may be blocked forever.
  return Object.assign(backend, { [Symbol.asyncDispose]: () => closeInTime(backend, clock) });
}

/**
 * Closes a backend and advances its clock past both close timeouts, for writes and for the stream.
 */
export async function closeInTime(backend: StoreBackend, clock: ManualClock): Promise<void> {
  await Promise.all([backend.close(), clock.move(2 * closeTimeoutMs)]);
}

/** Returns a promise's rejection, which must be a BackendError. */
export async function failure(promise: Promise<unknown>): Promise<BackendError> {
  const error: unknown = await promise.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  if (!BackendError.is(error)) throw new Error(`expected a BackendError, got ${String(error)}`);
  return error;
}

export { settled as settle } from "@engenho/testbed";
