/** Lets a second handle write while the first one reconnects during a conditional write. */

import type { StoreBackend, WriteOptions } from "@engenho/sdk";
import { isQuick } from "../../stores/check-settings.ts";
import type { Context } from "../../stores/context.ts";
import type { Fault } from "../../stores/relay/fault.ts";
import type { AimingRelay } from "../../stores/relay/relay.ts";
import { settleWithin } from "../../stores/timing/deadline.ts";
import { rejection, violate } from "../assertions.ts";
import { enforcing } from "../violations.ts";
import { inLanes } from "./lanes.ts";
import { lostRequest } from "./plan.ts";
import type { TrackedStore } from "./tracked-store.ts";
import { untilQuiet } from "./trial.ts";

type Verb = "replace" | "create" | "delete";

/** Which request of the write is cut, and which of the requests after the cut is held, from 0. */
interface Aim {
  readonly verb: Verb;
  readonly cut: number;
  readonly held: number;
}

const mostCuts = 6;
const mostHolds = 4;

/** The held write may have a lock that the rival needs. No verdict depends on this wait. */
const rivalMs = 250;

const heldRequest: Fault = { direction: "request", arrives: "nothing", ending: "hold" };

/**
 * A guard that is state of a connection, such as Redis' `WATCH` or a row lock, ends with it. A
 * client that reconnects by itself then commits without the guard.
 */
export async function raceDuringReconnects(context: Context): Promise<void> {
  await inLanes(context, [undefined], (_, lane) =>
    lane.withStore(async (store) => {
      const { relay } = store;
      if (relay === undefined) return;
      const verbs = verbsOf(store);
      for (const verb of isQuick(context.size) ? verbs.slice(0, 1) : verbs)
        await raceAtEachRequest(store, relay, verb);
    }),
  );
}

/** The rival of a delete is a replace, because two deletes leave the same state. */
function verbsOf({ fixtures: { preconditions } }: TrackedStore): Verb[] {
  const verbs: readonly Verb[] = preconditions.includes("replace")
    ? ["replace", "create", "delete"]
    : ["create"];
  return verbs.filter((verb) => preconditions.includes(verb));
}

async function raceAtEachRequest(
  store: TrackedStore,
  relay: AimingRelay,
  verb: Verb,
): Promise<void> {
  for (let cut = 0; cut < mostCuts; cut++) {
    for (let held = 0; held < mostHolds; held++) {
      const reached = await race(store, relay, { verb, cut, held });
      if (reached === "nothing") return;
      if (reached === "cut") break;
    }
  }
}

/** Returns the last of the two faults that the write lasted long enough to meet. */
async function race(
  store: TrackedStore,
  relay: AimingRelay,
  { verb, cut, held }: Aim,
): Promise<"nothing" | "cut" | "hold"> {
  const name = store.newName("contended");
  const other = await store.witness();
  // This write also waits for the handle to recover from the last race.
  const old = await enforcing("EXT-014", () =>
    store.write(verb === "create" ? "probe" : name, "old"),
  );
  const condition: WriteOptions = { ifRevision: verb === "create" ? "absent" : old.revision };
  const ours = store.newValue("ours");
  await untilQuiet(relay);

  store.situation = `request ${cut + 1} of a conditional ${verb} was cut`;
  store.instance.recordFault(store.situation);
  const cutting = relay.aim(lostRequest, cut);
  const first = rejection(
    verb === "delete"
      ? store.backend.delete(old.ref, condition)
      : store.apply(name, ours, condition),
  );
  const comesFirst = (fault: Promise<boolean>): Promise<boolean> =>
    store.within(Promise.race([fault, first.then(() => false)]), "the call did not settle");
  let rival: typeof first;
  try {
    if (!(await comesFirst(cutting))) return "nothing";
    if (!(await comesFirst(relay.aim(heldRequest, held)))) return "cut";
    store.situation += `, and while request ${held + 1} after the cut was held, another handle wrote with the same ifRevision`;
    rival = rejection(store.apply(name, store.newValue("theirs"), condition, other));
    await settleWithin(rival, rivalMs);
  } finally {
    await relay.release();
  }

  const failures = await store.within(Promise.all([first, rival]), "a write did not settle");
  if (failures[1] !== undefined) return "hold";
  if (failures[0] === undefined) violate("CONC-013", `${store.situation}; both writes succeeded`);
  if (verb !== "delete" && (await valueOf(store, other, name)) === ours)
    violate("CONC-013", `${store.situation}; that write succeeded, and the first one replaced it`);
  return "hold";
}

async function valueOf(
  store: TrackedStore,
  backend: StoreBackend,
  name: string,
): Promise<string | undefined> {
  const { fixtures } = store;
  const { ref, format } = fixtures.manifest({ name });
  return fixtures.valueOf(await store.retry("a get did not work", () => backend.get(ref, format)));
}
