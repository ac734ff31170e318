/** Sweeps faults over the messages of calls: once each, for a long time, or over and over. */

import { isQuick } from "../../stores/check-settings.ts";
import type { Context } from "../../stores/context.ts";
import { unblockedNow } from "../../stores/timing/blocked-time.ts";
import { recoveryTimeoutMs } from "../../stores/timing/result-timeout.ts";
import { Random } from "../scenarios/random.ts";
import { type Call, firstOpen, repeatsWrites, type Size, takesMultipart } from "./calls.ts";
import { inLanes } from "./lanes.ts";
import {
  type Extent,
  lostReply,
  lostRequest,
  planErrorReplies,
  planTrials,
  someMessages,
} from "./plan.ts";
import type { TrackedStore } from "./tracked-store.ts";
import {
  type Disturbance,
  type MessageCounts,
  runTrial,
  type Trial,
  type TrialResult,
} from "./trial.ts";

/** Runs the planned trials of each call, and verifies the store after each. */
export async function sweep(context: Context, calls: readonly Call[]): Promise<void> {
  const extent = extentOf(context);
  const jobs = calls
    .flatMap((call) => call.sizes.map((size) => ({ call, size })))
    .filter(({ size }) => size === "small" || !isQuick(context.size))
    .filter(
      ({ size }) => size !== "multipart" || (extent !== "disconnect" && takesMultipart(context)),
    );
  let strikes = 0;
  let usesHttp = false;
  await inLanes(context, jobs, async ({ call, size }, lane) => {
    const runPlan = async (run: (trial: Trial) => Promise<TrialResult>): Promise<void> => {
      const { messages, isHttp } = await run(counting(call, size));
      usesHttp ||= isHttp;
      if (size === "multipart" && !isHttp) return;
      const random = new Random(lane.seed);
      const isRepetition = repeatsWrites(call, context.capabilities);
      const takesLock = call.type === "open" && context.capabilities.sharing === "exclusive";
      const plan = { call, size, extent, messages, isRepetition, takesLock, random };
      for (const trial of [...planTrials(plan), ...(isHttp ? planErrorReplies(plan) : [])])
        if (!lane.isStopped && (await strike(trial, run))) strikes++;
    };
    if (call === firstOpen) {
      await runPlan((trial) => lane.withStore((store) => runAndVerify(store, trial), "unopened"));
      return;
    }
    await lane.withStore(async (store) => {
      await setUp(store, call, size);
      await runPlan((trial) => runAndVerify(store, trial));
      await store.verifyReopened();
    });
  });
  if (strikes === 0) context.notApplicable("these calls send nothing through the relay");
  if (!usesHttp) context.note("no error reply was tried: that needs plain HTTP/1 to an endpoint");
}

/** A fault that lasts until a timeout, for up to `most` messages of a call. */
export interface LongFault extends Disturbance {
  readonly call: Call;
  readonly most: number;
}

/** Gives each trial a store of its own, so that the trials wait side by side. */
export async function sweepSideBySide(
  context: Context,
  faults: readonly LongFault[],
): Promise<void> {
  const counts = new Map<Call, MessageCounts>();
  await inLanes(context, [...new Set(faults.map(({ call }) => call))], (call, lane) =>
    lane.withStore(async (store) => {
      await setUp(store, call, "small");
      counts.set(call, (await runTrial(store, counting(call, "small"))).messages);
    }),
  );
  const random = new Random(context.seed);
  const trials = faults.flatMap(({ most, ...fault }) =>
    someMessages(counts.get(fault.call)?.[fault.direction] ?? 0, most, random).map(
      (message): Trial => ({ ...fault, size: "small", message }),
    ),
  );
  if (trials.length === 0) context.notApplicable("these calls send nothing through the relay");
  await inLanes(context, trials, (trial, lane) =>
    lane.withStore(async (store) => {
      await setUp(store, trial.call, trial.size);
      await strike(trial, (each) => runAndVerify(store, each));
    }),
  );
}

/** A call, and how often a fault hits each of its messages. */
export interface Wear {
  readonly call: Call;
  readonly rounds: number;
}

const mostWornMessages = 8;

/** A handle that has come through this many faults is one that reconnects. */
const faultsThatProveReconnecting = 3;

/** Repeats faults on one handle for each call, and then passes the handle to `afterwards`. */
export async function wearOut(
  context: Context,
  jobs: readonly Wear[],
  afterwards: (store: TrackedStore) => Promise<void>,
): Promise<void> {
  await inLanes(context, jobs, ({ call, rounds }, lane) =>
    lane.withStore(async (store) => {
      await setUp(store, call, "small");
      const { messages } = await runTrial(store, counting(call, "small"));
      const handle = store.backend;
      let faults = 0;
      for (const trial of wearingTrials({ call, rounds }, messages, store.random)) {
        // A handle that ends with its connection cannot wear out.
        if (lane.isStopped || store.backend !== handle) break;
        if ((await runTrial(store, trial)).hasStruck) faults++;
        store.situation = `after ${faults} faults on one handle, the last ${store.situation}`;
        const started = unblockedNow();
        await store.recover();
        // A back-off or a circuit breaker may grow until it exceeds the time limit.
        if (unblockedNow() - started > recoveryTimeoutMs() / 4) {
          context.note(`stopped after ${faults} faults, because recovery had become slow`);
          break;
        }
        // A subject's `disconnect` may have missed the connection so far.
        if (faults >= faultsThatProveReconnecting && store.relay && store.backend === handle)
          store.mustReconnect = true;
      }
      store.situation = `after ${faults} faults on one handle, each during ${call.text}`;
      await afterwards(store);
    }),
  );
}

/** Each round visits every message. To the client, all of these faults look like a cut. */
function wearingTrials({ call, rounds }: Wear, counts: MessageCounts, random: Random): Trial[] {
  const messages = someMessages(counts.request, mostWornMessages, random);
  return Array.from({ length: rounds }).flatMap((_, round) => {
    const fault: Disturbance = round % 3 === 2 ? { ...lostReply, arrives: "half" } : lostRequest;
    return messages.map((message): Trial => ({ ...fault, call, size: "small", message }));
  });
}

function extentOf({ subject, size }: Context): Extent {
  if (subject.endpoint === undefined) return "disconnect";
  return size === "minimal" ? "quick" : size;
}

function counting(call: Call, size: Size): Trial {
  return { ...lostReply, call, size, message: Infinity };
}

async function setUp(store: TrackedStore, call: Call, size: Size): Promise<void> {
  await call.fill?.(store, size);
  await store.verify();
}

async function runAndVerify(store: TrackedStore, trial: Trial): Promise<TrialResult> {
  const result = await runTrial(store, trial);
  const hasOpenedInFault = trial.call.type === "open" && result.hasStruck && result.hasResolved;
  const shown = await store.verify(hasOpenedInFault);
  result.check?.(shown);
  return result;
}

/** Polls make the number of messages vary. If a call has too few, this aims at its last one. */
async function strike(trial: Trial, run: (trial: Trial) => Promise<TrialResult>): Promise<boolean> {
  for (let { message } = trial; message >= 0;) {
    const { hasStruck, messages } = await run({ ...trial, message });
    if (hasStruck) return true;
    message = Math.min(message, messages[trial.direction]) - 1;
  }
  return false;
}
