/** Timestamps are reserved in advance, so that writes do not wait for a reservation. */

import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import type { StoreBackend } from "@engenho/sdk";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { directOperations } from "./direct-operations.ts";
import { failureOf, makeDirectory, openOver, podManifest, podRef } from "./support.ts";

beforeEach(() => void vi.useFakeTimers({ toFake: ["Date"] }));
afterEach(() => void vi.useRealTimers());

const laterBy = (seconds: number): unknown => vi.setSystemTime(Date.now() + seconds * 1000);

const fine = (): Promise<void> => Promise.resolve();
const failing = (errno: string) => (): Promise<void> =>
  Promise.reject(Object.assign(new Error("injected"), { code: errno }));

/** A store with one resource, with later operations on its `_meta.json` intercepted. */
async function storeWithReserve() {
  const root = makeDirectory();
  const meta = join(root, "_meta.json");
  const reservations = { begun: 0, open: fine, sync: fine };
  const backend = await openOver(root, {
    ...directOperations,
    async openFile(path) {
      if (path === meta) {
        reservations.begun++;
        await reservations.open();
      }
      return directOperations.openFile(path);
    },
    async sync(file) {
      if (file.path === meta) await reservations.sync();
      await directOperations.sync(file);
    },
  });
  await backend.apply("yaml", podManifest("a", "0"));
  reservations.begun = 0;
  return { backend, reservations };
}

/**
 * Blocks reservations until they are released, then continues with this. `begun` resolves when the
 * first one blocks.
 */
function holdBack(reservations: { sync: () => Promise<void> }, then = fine) {
  const begun = Promise.withResolvers<void>();
  const released = Promise.withResolvers<void>();
  reservations.sync = () => {
    begun.resolve();
    return released.promise.then(then);
  };
  return { begun: begun.promise, release: released.resolve };
}

let note = 0;
const write = (backend: StoreBackend): Promise<unknown> =>
  backend.apply("yaml", podManifest("a", String(++note)));

/** Gives a write or a close enough event loop turns to finish. Each file operation takes one. */
async function manyTurns(): Promise<void> {
  for (let turn = 0; turn < 100; turn++) await setImmediate();
}

test("no write waits while part of the reserve is left, and only one reservation is in flight", async () => {
  const { backend, reservations } = await storeWithReserve();
  laterBy(4);
  await write(backend);
  expect(reservations.begun).toBe(0);
  const { begun, release } = holdBack(reservations);
  laterBy(2);
  await write(backend);
  await write(backend);
  await begun;
  laterBy(4.5);
  let hasWritten = false;
  const late = write(backend).then(() => (hasWritten = true));
  await manyTurns();
  expect(hasWritten).toBe(false);
  release();
  await late;
  expect(reservations.begun).toBe(1);
});

test("a failed early reservation fails no write, and is retried when it is needed", async () => {
  const { backend, reservations } = await storeWithReserve();
  reservations.open = failing("EMFILE");
  laterBy(6);
  await write(backend);
  await write(backend);
  expect(reservations.begun).toBeGreaterThan(0);
  laterBy(5);
  expect(await failureOf(write(backend))).toMatchObject({ code: "unavailable", outcome: "none" });
  reservations.open = fine;
  await write(backend);
});

test("a failed fsync in an early reservation fails the store and the next operation", async () => {
  const { backend, reservations } = await storeWithReserve();
  const { begun, release } = holdBack(reservations, failing("EIO"));
  laterBy(6);
  await write(backend);
  await begun;
  release();
  await setImmediate();
  const failure = await failureOf(write(backend));
  expect(failure).toMatchObject({ code: "unavailable", outcome: "none" });
  expect(failure.reason).toContain("_meta.json");
  expect((await failureOf(backend.get(podRef("a"), "yaml"))).code).toBe("unavailable");
});

test("closing waits for a reservation in flight", async () => {
  const { backend, reservations } = await storeWithReserve();
  const { begun, release } = holdBack(reservations);
  laterBy(6);
  await write(backend);
  await begun;
  const closing = backend.close();
  await manyTurns();
  expect(reservations.begun).toBe(1);
  release();
  await closing;
  // Closing releases the unused reserve.
  expect(reservations.begun).toBe(2);
});
