/** Requirements about a handle that has been through many faults, or a restart of its server. */

import { rejection } from "../../checks/assertions.ts";
import { snapshots } from "../../checks/fixtures/snapshot-capabilities.ts";
import { awaitedLater, wait } from "../../checks/scenarios/pause.ts";
import { catchUp, repeatsWrites, replace } from "../../checks/sweep/calls.ts";
import { inLanes } from "../../checks/sweep/lanes.ts";
import { type Wear, wearOut } from "../../checks/sweep/sweep.ts";
import type { TrackedStore } from "../../checks/sweep/tracked-store.ts";
import { isQuick } from "../../stores/check-settings.ts";
import { type Context, withOwnStores } from "../../stores/context.ts";
import { ExcusedTimeout } from "../../stores/skip-signal.ts";
import { LimitError } from "../../stores/timing/result-timeout.ts";
import { allOf } from "../applicability.ts";
import { coreMust, inSection } from "../chapters.ts";
import { canDisconnect, hasHook, outlivesHandle } from "../conditions.ts";
import type { Requirement } from "../requirement.ts";
import { readsOf, writesOf } from "./network.ts";

export const faultRecoveryRequirements: readonly Requirement[] = inSection("recovery", [
  coreMust({
    id: "CORE-121",
    title:
      "After dozens of broken connections, a handle works as well as a new one. An `exclusive` store may fail instead, and then works after a reopen.",
    why: "A server keeps one handle for months. What each fault leaks or uses up runs out in the end.",
    fix: "Return connections and permits in a `finally` block, also if the rollback fails. Reset the count of attempts after a success.",
    appliesTo: allOf(canDisconnect, outlivesHandle),
    handles: 6,
    cost: "slow",
    reliesOn: ["CONC-014", "EXT-020"],
    check: withOwnStores((context) => wearOut(context, wearOf(context), assertWorks)),
  }),
  coreMust({
    id: "CORE-122",
    title:
      "After its server restarts, every verb and watch of an open handle works again. An `exclusive` store may fail instead, and then works after a reopen.",
    why: "A restart also discards what the server kept in memory: scripts, prepared statements, sessions and subscriptions.",
    fix: "Set up such state on each new connection, or when the server says that it is missing. Keep reconnecting while connections are refused.",
    appliesTo: allOf(hasHook("restart"), outlivesHandle),
    handles: 3,
    runsAlone: true,
    reliesOn: ["CONC-014", "EXT-020"],
    check: withOwnStores((context) => {
      // A relay would accept the connections that a stopped server refuses.
      const direct = { ...context, openRelayed: () => context.openAnother() };
      return inLanes(direct, [survivesRestarts], (check, lane) => lane.withStore(check));
    }),
  }),
]);

/** More than a large pool has connections, and more than a usual one has. */
const manyRounds = 36;
const fewRounds = 12;

function wearOf(context: Context): readonly Wear[] {
  if (isQuick(context.size)) return [{ call: replace, rounds: 3 }];
  const writes = writesOf(context).filter((call) => !repeatsWrites(call, context.capabilities));
  return [...readsOf(context), ...writes].map((call) => ({
    call,
    rounds: context.full || call === replace || call === catchUp ? manyRounds : fewRounds,
  }));
}

async function survivesRestarts(store: TrackedStore): Promise<void> {
  // A driver may prepare each statement when it first needs it.
  await assertWorks(store);
  await callEveryVerb(store);
  store.situation = "the server restarted under an idle handle";
  await restart(store);
  await assertWorks(store);

  store.situation = "the server restarted during writes";
  let isRestarting = true;
  const keepWriting = async (): Promise<void> => {
    for (let count = 0; isRestarting; count++) {
      await rejection(store.apply(`during-${count % 20}`, store.newValue("new")));
      await wait(20);
    }
  };
  const writing = awaitedLater(keepWriting());
  await restart(store).finally(() => (isRestarting = false));
  await store.within(writing, "a write did not settle");
  await assertWorks(store);
}

/** A server that is slow to start says nothing about the backend. */
async function restart(store: TrackedStore): Promise<void> {
  try {
    await store.within(store.instance.restart(), "restart() did not settle");
  } catch (error) {
    if (!(error instanceof LimitError)) throw error;
    throw new ExcusedTimeout(error.message, "the server was slow to start: raise --timeout");
  }
}

async function assertWorks(store: TrackedStore): Promise<void> {
  await store.recover();
  // Compare first, because the restore among the verbs would hide a lost write.
  await store.verifyOpenHandles();
  await callEveryVerb(store);
  await store.verify();
}

async function callEveryVerb(store: TrackedStore): Promise<void> {
  const { capabilities, lanes } = store;
  // Concurrent calls reach connections of a pool that a single call never uses.
  await store.retry("concurrent writes did not work", async () => {
    const writes = Array.from({ length: 12 }, (_, index) =>
      store.apply(`burst-${index}`, store.newValue("new")),
    );
    await Promise.allSettled(writes);
    await Promise.all(writes);
  });
  const { ref } = await store.write("target", "old");
  await store.retry("a get did not work", () => store.backend.get(ref, store.fixtures.format));
  if (snapshots(capabilities))
    await store.retry("a snapshot did not work", () => store.backend.snapshot());
  for (const call of writesOf(lanes.context)) {
    await store.retry(`${call.text} did not work`, async () => {
      const prepared = await call.prepare(store, "small");
      await prepared.start(new AbortController().signal);
    });
  }
}
