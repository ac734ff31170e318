/** Clients and stores on a clock that the test advances. */

import { type BackendError, createBackend, type StoreBackend } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { onTestFinished } from "vitest";
import { EtcdClient, type EtcdClientOptions } from "../src/etcd/etcd-client.ts";
import { layoutOf } from "../src/layout.ts";
import { RaftDriver } from "../src/raft-driver.ts";
import { failureOf } from "./support.ts";

/** The client's pause between attempts, and its timeout for one member. */
export const [pauseMs, attemptMs]: readonly [number, number] = [50, 1_500];
/** How long a watch may be silent before the client requests progress. */
export const silentMs = 500;

/** The call timeout on the test clock, and the change stream's timeout. */
export const [clientTimeoutMs, feedTimeoutMs]: readonly [number, number] = [30_000, 60_000];

/** A store on a test clock, which its client may share. */
export async function openByClock(clock: ManualClock, client: EtcdClient): Promise<StoreBackend> {
  const store = await createBackend(new RaftDriver(client, layoutOf("test")), {
    name: "test",
    clock,
    feedTimeoutMs,
    capabilities: { durability: "process", sharing: "shared" },
  });
  onTestFinished(async () => void (await Promise.all([store.close(), clock.move(60_000)])));
  return store;
}

/** Advances the clock through the pauses after this many attempts that fail immediately. */
export async function passFailures(clock: ManualClock, count: number): Promise<void> {
  for (let i = 0; i < count; i++) {
    await clock.due(pauseMs);
    await clock.move(pauseMs);
  }
}

/**
 * The error of a failed open: either immediate, or after this many failed attempts and the timeout.
 */
export async function refusal(
  options: Omit<EtcdClientOptions, "timeoutMs" | "clock">,
  { timeoutMs = pauseMs, failures = 0 } = {},
): Promise<BackendError> {
  const clock = new ManualClock();
  const client = new EtcdClient({ ...options, timeoutMs, clock });
  const opening = createBackend(new RaftDriver(client, layoutOf("test")), { name: "test", clock });
  const failure = failureOf(opening);
  await passFailures(clock, failures);
  if (timeoutMs > pauseMs) await clock.move(timeoutMs);
  return failure;
}
