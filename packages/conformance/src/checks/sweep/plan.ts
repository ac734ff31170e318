/** Chooses the trials of a sweep: all combinations, or a sample that depends on the seed. */

import type { Arrival, Direction, Ending, Fault } from "../../stores/relay/fault.ts";
import type { Random } from "../scenarios/random.ts";
import { type Call, firstOpen, replace, type Size } from "./calls.ts";
import type { Disturbance, Meanwhile, MessageCounts, Trial } from "./trial.ts";

/** How much a sweep tries. `disconnect` is all that a subject without an endpoint allows. */
export type Extent = "disconnect" | "quick" | "default" | "full";

const directions: readonly Direction[] = ["request", "reply"];
const parts: readonly Arrival[] = ["half", "some records", "all but the end"];
const endings: readonly Ending[] = ["cut", "cut client", "cut server", "hold"];

/** A call with more messages repeats itself, as when it reads one object after another. */
const mostMessages: Readonly<Record<Extent, number>> = {
  disconnect: Infinity,
  quick: 4,
  default: 16,
  full: 32,
};

const quickFaults = 3;

/** Even a quick run should reach every method that a call uses. */
const leastErrorReplies = 8;

export const lostRequest: Disturbance = {
  direction: "request",
  arrives: "nothing",
  ending: "cut",
  meanwhile: "nothing",
};

export const lostReply: Disturbance = { ...lostRequest, direction: "reply" };

export interface PlanOptions {
  readonly call: Call;
  readonly size: Size;
  readonly extent: Extent;
  readonly messages: MessageCounts;
  /** Whether the call only repeats writes that are swept by themselves. Default: false. */
  readonly isRepetition?: boolean;
  /** Whether one of its requests takes the lock of an exclusive store. Default: false. */
  readonly takesLock?: boolean;
  readonly random: Random;
}

export function planTrials(options: PlanOptions): Trial[] {
  const { call, size, extent, messages, isRepetition = false, takesLock = false, random } = options;
  const limit = mostMessages[isRepetition && extent === "default" ? "quick" : extent];
  const aim = (disturbance: Disturbance, most: number): Trial[] =>
    someMessages(messages[disturbance.direction], most, random).map((message) => ({
      ...disturbance,
      call,
      size,
      message,
    }));
  const atEachMessage = (disturbances: readonly Disturbance[]): Trial[] =>
    disturbances.flatMap((each) => aim(each, limit));
  const atOneMessage = (faults: readonly Fault[]): Trial[] =>
    faults.flatMap((fault) => aim(random.pick(disturbancesOf(call, fault)), 1));

  if (extent === "disconnect") return atEachMessage([lostReply]);
  if (size === "multipart") return atEachMessage([lostRequest]);
  const faults = everyFault(random);
  if (extent === "quick") {
    const some = random.some(faults, quickFaults);
    // To a call that only reads, a lost reply looks like a lost request.
    const reply: Disturbance = receivesData(call) ? { ...lostReply, arrives: "half" } : lostReply;
    // A sample could miss the one request that takes the lock.
    const requests = aim(lostRequest, takesLock ? mostMessages.default : limit);
    const trials = [...requests, ...atEachMessage([reply]), ...atOneMessage(some)];
    // A refused reconnect is too common to leave to the seed.
    return call === replace
      ? [...trials, ...atEachMessage([{ ...lostReply, meanwhile: "outage" }])]
      : trials;
  }
  const likely = atEachMessage(likeliest(call, size));
  if (extent === "full")
    return [...likely, ...atEachMessage(faults.flatMap((fault) => disturbancesOf(call, fault)))];
  return size === "small" ? [...likely, ...atOneMessage(faults)] : likely;
}

/** A 503 at each request of a call that uses HTTP. Each method of a client reads its own status. */
export function planErrorReplies(options: PlanOptions): Trial[] {
  const { call, size, extent, messages, random } = options;
  if (size === "large" && extent !== "full") return [];
  const refused: Disturbance = { ...lostRequest, ending: "error reply" };
  // To a call that only reads, it makes no difference whether the server got the request.
  const faults: Disturbance[] =
    onlyReads(call) || size === "multipart"
      ? [refused]
      : [refused, { ...refused, direction: "reply" }];
  const most = Math.max(mostMessages[extent], leastErrorReplies);
  const byNumber = faults.flatMap((fault) =>
    someMessages(messages[fault.direction], most, random).map((message) => ({
      ...fault,
      call,
      size,
      message,
    })),
  );
  if (receivesData(call) || size === "multipart") return byNumber;
  // Polls shift the numbers from one trial to the next, so those trials can all miss the write.
  const byMethod = faults.map((fault) => ({ ...fault, skipsReads: true, call, size, message: 0 }));
  return [...byNumber, ...byMethod];
}

/** Up to `most` of the numbers below `count`, in ascending order. */
export function someMessages(count: number, most: number, random: Random): number[] {
  const all = Array.from({ length: count }, (_, index) => index);
  return random.some(all, most).toSorted((a, b) => a - b);
}

export function receivesData({ type }: Call): boolean {
  return type === "open" || type === "read";
}

function onlyReads(call: Call): boolean {
  return receivesData(call) && call !== firstOpen;
}

function everyFault(random: Random): Fault[] {
  return directions.flatMap((direction) =>
    endings.flatMap((ending) => {
      const arrivals: readonly Arrival[] = ["nothing", random.pick(parts), "everything"];
      return arrivals.map((arrives) => ({ direction, arrives, ending }));
    }),
  );
}

function disturbancesOf(call: Call, fault: Fault): Disturbance[] {
  const all: Meanwhile[] = ["nothing"];
  if (call.type !== "open") all.push("other calls");
  if (fault.ending === "cut") all.push("outage");
  return all.map((meanwhile) => ({ ...fault, meanwhile }));
}

/** The faults that often show a bug at only one message of a call, such as its commit. */
function likeliest(call: Call, size: Size): Disturbance[] {
  const partial = parts.map((arrives) => ({ ...lostReply, arrives }));
  if (size === "large" && receivesData(call)) return [lostReply, ...partial];
  if (size === "large") return [{ ...lostRequest, arrives: "half" }];
  const lost: Disturbance[] = [lostRequest, lostReply, { ...lostReply, meanwhile: "outage" }];
  if (call.type === "open") return [...lost, { ...lostReply, arrives: "all but the end" }];
  if (call.type === "read" && !call.sizes.includes("large")) return lost;
  // With few records, a part can end between a reply's header and its first record. A stream that
  // then skips records only stalls, and is restarted, unless a later write takes it past them.
  if (call.type === "read")
    return [
      ...lost,
      ...partial.map((each): Disturbance => ({ ...each, meanwhile: "other calls" })),
    ];
  const late: Disturbance = { ...lostRequest, ending: "cut client", meanwhile: "other calls" };
  // Writes share most of their code, so one kind of write stands for the others.
  if (call !== replace) return [lostRequest, lostReply, late];
  return [
    ...lost,
    late,
    { ...lostRequest, ending: "cut client" },
    { ...lostRequest, meanwhile: "other calls" },
    { ...lostReply, arrives: "half" },
    { ...lostReply, meanwhile: "other calls" },
    { ...lostReply, ending: "cut server", meanwhile: "other calls" },
    { ...lostReply, ending: "hold", meanwhile: "other calls" },
  ];
}
