/** CORE-120: an exclusive store whose handle loses its connection, and with it its lock. */

import { type ApplyResult, BackendError, type StoreBackend, type WriteOptions } from "@engenho/sdk";
import { assertEqual, fail, rejection } from "../../checks/assertions.ts";
import { fixturesOf } from "../../checks/fixtures/fixtures.ts";
import { isLocked, reopenAfterFault } from "../../checks/outages.ts";
import { throughRelay } from "../../checks/scenarios/index.ts";
import { wait } from "../../checks/scenarios/pause.ts";
import type { Context, Store } from "../../stores/context.ts";
import { aiming } from "../../stores/relay/relay.ts";
import { settleWithin } from "../../stores/timing/deadline.ts";
import { withRecoveryTimeout } from "../../stores/timing/result-timeout.ts";
import { allOf } from "../applicability.ts";
import { coreMust, inSection } from "../chapters.ts";
import { canDisconnect, declares, outlivesHandle } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";

export const lostLockRequirements: readonly Requirement[] = inSection("layout", [
  coreMust({
    id: "CORE-120",
    title:
      "If a second handle can open an `exclusive` store after the first one's connection broke, the first one neither writes nor releases the lock while the second is open, and never overwrites a change that it has not seen.",
    why: "A lock that belongs to a connection ends with it. A client that reconnects by itself is then one of two writers.",
    fix: "Write on the connection that holds the lock, or check a fencing token in each write. When the lock is lost, throw `StoreFailedError` or abort `failureSignal`.",
    appliesTo: allOf(declares("sharing", "exclusive"), canDisconnect, outlivesHandle),
    handles: 4,
    cost: "sleeping",
    check: throughRelay(async (context) => {
      await oldHolderDoesNotWrite(context);
      await oldHolderDoesNotOverwrite(context);
      await unawareHolderDoesNotWrite(context);
    }),
  }),
]);

/** The pauses between attempts, in milliseconds. Together they outlast a usual reconnect delay. */
const attemptPauses = [0, 20, 80, 200, 400, 800, 1_000];

async function oldHolderDoesNotWrite(context: Context): Promise<void> {
  const store = await context.openAnother();
  const first = store.backend;
  await write(first, "first");
  const second = await takeOver(context, store);
  if (await writesEventually(first, () => write(first, "stale")))
    fail(
      "after its connection broke, a second handle opened the exclusive store, and the first handle still wrote to it",
    );

  await first.close();
  const third = await rejection(store.openAgain());
  if (third === undefined)
    fail("closing the handle that had lost its lock released the lock of the second handle");
  if (!isLocked(third.value)) throw third.value;
  await second.close();
  await assertSecondWriteRemains(store);
}

/** The first handle may take the lock again once it is free, but its cache is then out of date. */
async function oldHolderDoesNotOverwrite(context: Context): Promise<void> {
  const store = await context.openAnother();
  const first = store.backend;
  if (!fixturesOf(first).preconditions.includes("replace")) return;
  const { revision } = await write(first, "first");
  await (await takeOver(context, store)).close();
  if (await writesEventually(first, () => write(first, "stale", { ifRevision: revision })))
    fail(
      "while the first handle was disconnected, a second one replaced a resource; the first handle then accepted the old revision as ifRevision",
    );
  await assertSecondWriteRemains(store);
}

/** The lock is on one of a handle's first connections. */
const mostConnections = 3;

/** Only the server sees one connection end. The handle's other connections still work. */
async function unawareHolderDoesNotWrite(context: Context): Promise<void> {
  for (let index = 0; index < mostConnections; index++) {
    const store = await context.openAnother();
    const relay = aiming(store.relay);
    await write(store.backend, "first");
    if (relay === undefined || index >= relay.connections) return;
    store.recordFault(`only the server sees connection ${index + 1} close`);
    relay.silenceOne(index);
    await wait(200);
    const opening = store.openAgain();
    const second = isLocked((await rejection(opening))?.value) ? undefined : await opening;
    if (second !== undefined) {
      await write(second, "second");
      // A write on the silent connection waits until the cut.
      const failure = await settleWithin(rejection(write(store.backend, "stale")), 500);
      if (failure === undefined)
        fail(
          "the server ended the connection with the lock, which the first handle could not see; a second handle opened the exclusive store, and the first handle still wrote to it",
        );
    }
    relay.cut();
    await store.discard();
  }
}

function write(
  backend: StoreBackend,
  value: string,
  options: WriteOptions = {},
): Promise<ApplyResult> {
  const { format, body } = fixturesOf(backend).manifest({ name: "contested", value });
  return backend.apply(format, body, options);
}

/** Disconnects the first handle, and opens and writes through a second one. */
async function takeOver(context: Context, store: Store): Promise<StoreBackend> {
  const reconnect = await store.disconnect();
  try {
    for (const pauseMs of attemptPauses) {
      await wait(pauseMs);
      const opening = store.openAgain();
      if (isLocked((await rejection(opening))?.value)) continue;
      await write(await opening, "second");
      return await opening;
    }
  } finally {
    await reconnect?.();
  }
  return context.notApplicable("the lock outlived the broken connection");
}

/** Whether the write succeeds once the handle has had time to reconnect. */
async function writesEventually(
  backend: StoreBackend,
  attempt: () => Promise<unknown>,
): Promise<boolean> {
  for (const pauseMs of attemptPauses) {
    await wait(pauseMs);
    const what = "a write after the lock was lost did not settle";
    const failure = await withRecoveryTimeout(rejection(attempt()), what);
    if (failure === undefined) return true;
    if (BackendError.is(failure.value, "conflict") || backend.diagnostics().state === "failed")
      break;
  }
  return false;
}

async function assertSecondWriteRemains(store: Store): Promise<void> {
  const backend = await reopenAfterFault(store);
  const fixtures = fixturesOf(backend);
  assertEqual(
    fixtures.valueOf(await backend.get(fixtures.ref("contested"), fixtures.format)),
    "second",
    "the stored value, after the handle that had lost its lock tried to replace it",
  );
  await backend.close();
}
