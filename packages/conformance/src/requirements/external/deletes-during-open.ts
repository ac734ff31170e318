/** A case of EXT-013: a key vanishes after a `load` has listed it, and before it is read. */

import type { StoreBackend } from "@engenho/sdk";
import { assertEqual, assertResolves, rejection } from "../../checks/assertions.ts";
import { eventually } from "../../checks/eventually.ts";
import { applyNamed } from "../../checks/fixtures/apply-manifests.ts";
import { fixturesOf } from "../../checks/fixtures/fixtures.ts";
import { awaitedLater, wait } from "../../checks/scenarios/pause.ts";
import type { Check, Context, Store } from "../../stores/context.ts";
import type { Fault } from "../../stores/relay/fault.ts";
import { aiming, type AimingRelay } from "../../stores/relay/relay.ts";
import { settleWithin } from "../../stores/timing/deadline.ts";

/** They sort between the deleted ones, so a load that stops at a missing key loses one. */
const keptNames = ["b-kept", "d-kept"];

const heldRequest: Fault = { direction: "request", arrives: "nothing", ending: "hold" };

/** Of a longer open, the last requests are tried, because the first ones only log in. */
const mostRequests = 24;

/** The held open may have a lock that the deletes wait for. */
const blockedDeleteMs = 2_000;

const races = 3;

/** Adds the case to the first part of a check. */
export function withDeletesDuringOpen(check: Check): Check {
  const extended: Check = async (context) => {
    await check(context);
    const { capabilities, subject, part = 0, replay } = context;
    const isShared = capabilities.sharing === "shared" && subject.reopen !== undefined;
    if (isShared && part === 0 && replay === undefined) await deleteDuringOpens(context);
  };
  return Object.assign(extended, check);
}

async function deleteDuringOpens(context: Context): Promise<void> {
  const store = await context.openRelayed();
  const other = await assertResolves(store.openAgain(), "opening a second handle");
  await applyAll(other, keptNames);
  const relay = aiming(store.relay);
  if (relay === undefined) await raceDeletes(store, other);
  else await deleteBeforeEachRequest(context, store, other, relay);
  await store.discard();
}

async function deleteBeforeEachRequest(
  context: Context,
  store: Store,
  other: StoreBackend,
  relay: AimingRelay,
): Promise<void> {
  /** Opens the store again, and holds one of its requests back until `meanwhile` has ended. */
  async function reopen(request: number, meanwhile: () => Promise<unknown>): Promise<void> {
    await store.backend.close();
    const holding = relay.aim(heldRequest, request);
    const opening = store.reopen();
    await Promise.race([holding, Promise.allSettled([opening])]);
    await meanwhile();
    await relay.release();
    await opening;
  }

  const names = ["a-deleted", "c-deleted"];
  await applyAll(other, names);
  await assertResolves(
    reopen(Infinity, async () => {}),
    "reopening the store",
  );
  const count = relay.messages.request;
  for (let request = Math.max(0, count - mostRequests); request < count; request++) {
    await applyBetweenKept(other, names);
    let deleting = Promise.resolve();
    let heldMs = 0;
    const opening = reopen(request, async () => {
      const started = performance.now();
      deleting = deleteAll(other, names);
      await settleWithin(Promise.allSettled([deleting]), blockedDeleteMs);
      heldMs = performance.now() - started;
    });
    const failure = await rejection(opening);
    await deleting;
    // The client's own time limit may be the cause. Then the delay alone has the same effect.
    if (failure && (await rejection(reopen(request, () => wait(2 * heldMs))))) {
      context.note("an open gave up on a request that was held back while resources were deleted");
      continue;
    }
    const what = `an open before whose request ${request + 1} another handle deleted resources`;
    await assertResolves(opening, what);
    await assertOnlyKept(store.backend, what);
  }
}

/** Without a relay the suite cannot pause an open, so the deletes run against its usual order. */
async function raceDeletes(store: Store, other: StoreBackend): Promise<void> {
  const names = Array.from({ length: 8 }, (_, index) => `c-deleted-${index}`);
  const what = "an open during which another handle deleted resources";
  for (let race = 0; race < races; race++) {
    await store.backend.close();
    await applyBetweenKept(other, names);
    const deleting = awaitedLater(deleteAll(other, names.toReversed()));
    await assertResolves(store.reopen(), what);
    await deleting;
    await assertOnlyKept(store.backend, what);
  }
}

/** Some systems list keys in the order of their creation. */
async function applyBetweenKept(backend: StoreBackend, names: readonly string[]): Promise<void> {
  const last = keptNames.slice(-1);
  await deleteAll(backend, last);
  await applyAll(backend, [...names, ...last]);
}

async function applyAll(backend: StoreBackend, names: readonly string[]): Promise<void> {
  for (const name of names) await assertResolves(applyNamed(backend, name), `apply ${name}`);
}

async function deleteAll(backend: StoreBackend, names: readonly string[]): Promise<void> {
  for (const name of names)
    await assertResolves(backend.delete(fixturesOf(backend).ref(name)), `delete ${name}`);
}

async function assertOnlyKept(backend: StoreBackend, after: string): Promise<void> {
  const { kind, format } = fixturesOf(backend);
  const what = `list after ${after}`;
  await eventually(backend, async () => {
    const { items } = await assertResolves(backend.list(kind, "default", format), what);
    assertEqual(items.map(({ ref }) => ref.name).toSorted(), keptNames, what);
  });
}
