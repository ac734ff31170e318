/** Runs the jobs of a check side by side, each in stores of its own. */

import type { Context, Store } from "../../stores/context.ts";
import { currentScope } from "../../stores/leaks/requirement-scope.ts";
import { endOfFault } from "../../stores/relay/fault.ts";
import { mapConcurrently } from "../map-concurrently.ts";
import { isBrokenConnection, isLocked, retryUntilRecovered } from "../outages.ts";
import { type Lanes, TrackedStore } from "./tracked-store.ts";

/** The handle under test, and a witness. */
const handlesPerLane = 2;

const mostLanes = 8;

/** One job's access to stores. */
export interface Lane extends Pick<Lanes, "context" | "isStopped"> {
  readonly seed: number;
  /** Gives the action a new store, and then removes it. An `unopened` one has no handle. */
  withStore<T>(action: (store: TrackedStore) => Promise<T>, how?: "unopened"): Promise<T>;
}

/** Throws the first failure, once the other lanes have stopped opening handles. */
export async function inLanes<Job>(
  context: Context,
  jobs: readonly Job[],
  run: (job: Job, lane: Lane) => Promise<void>,
): Promise<void> {
  const lanes: Lanes = { context, progress: 0, isStopped: false };
  const count = Math.floor(context.handles / handlesPerLane);
  const failures: unknown[] = [];
  // A subject's `disconnect` may be coarser than one store, which a relay never is.
  const concurrency = context.subject.endpoint === undefined ? 1 : Math.min(count, mostLanes);
  await mapConcurrently(jobs, concurrency, async (job, index) => {
    try {
      if (!lanes.isStopped)
        await context.runCase(() => run(job, laneOf(lanes, context.seed + index)));
    } catch (error) {
      lanes.isStopped = true;
      failures.push(error);
    }
  });
  if (failures.length > 0) throw failures[0];
}

/** Another lane may be stalling a transaction that has a lock on all stores. */
function despiteOtherLanes<T>(call: () => Promise<T>): Promise<T> {
  const mayPass = (error: unknown): boolean => isBrokenConnection(error) || isLocked(error);
  return retryUntilRecovered("a store could not be opened or removed", call, mayPass);
}

function laneOf(lanes: Lanes, seed: number): Lane {
  const { context } = lanes;
  const openInstance = (how?: "unopened"): Promise<Store> =>
    how === "unopened" ? context.prepareRelayed() : context.openRelayed();
  return {
    context,
    seed,
    get isStopped() {
      return lanes.isStopped;
    },
    async withStore(action, how) {
      const store = new TrackedStore(await despiteOtherLanes(() => openInstance(how)), lanes, seed);
      try {
        const result = await action(store);
        await despiteOtherLanes(() => store.instance.discard());
        return result;
      } catch (error) {
        // The trace shows the store that was active last, which may be another lane's.
        store.instance.recordFault(endOfFault);
        currentScope()?.history?.markFailure(error);
        await store.relay?.release();
        await store.instance.abandon();
        throw error;
      }
    },
  };
}
