/** One trial: a call, a fault at one of its messages, and the judgement of its result. */

import { AssertionError } from "node:assert";
import { BackendError } from "@engenho/sdk";
import { fail, rejection, show } from "../assertions.ts";
import type { Arrival, Direction, Ending, Fault } from "../../stores/relay/fault.ts";
import type { AimingRelay } from "../../stores/relay/relay.ts";
import { backendErrorIn, networkExplains } from "../../stores/history/fault-judge.ts";
import { currentScope } from "../../stores/leaks/requirement-scope.ts";
import { errorLine } from "../../subject/error-line.ts";
import { settleWithin, timedOut } from "../../stores/timing/deadline.ts";
import { nextTurn } from "../../stores/timing/next-turn.ts";
import { recoveryTimeoutMs } from "../../stores/timing/result-timeout.ts";
import { awaitedLater, wait } from "../scenarios/pause.ts";
import type { Call, PreparedCall, Size } from "./calls.ts";
import type { TrackedStore } from "./tracked-store.ts";

/**
 * What happens while a fault lasts.
 *
 * - `other calls`: the handle also reads and writes, and writes the call's resource again once the
 *   call has ended.
 * - `outage`: all connections break for a moment, so that retries and look-ups fail too.
 * - `timeout`: the suite waits for the client's own time limit, and then makes other calls.
 * - `other handle`: the client goes silent, and another handle must write the call's resource.
 */
export type Meanwhile = "nothing" | "other calls" | "outage" | "timeout" | "other handle";

export interface Disturbance extends Fault {
  readonly meanwhile: Meanwhile;
}

export interface Trial extends Disturbance {
  readonly call: Call;
  readonly size: Size;
  /** Which message in the fault's direction, from 0. With Infinity, they are only counted. */
  readonly message: number;
}

export type MessageCounts = Readonly<Record<Direction, number>>;

export interface TrialResult {
  /** False if the call ended before that message. */
  readonly hasStruck: boolean;
  readonly hasResolved: boolean;
  readonly messages: MessageCounts;
  /** Whether the handle speaks HTTP, so that the relay can answer it. */
  readonly isHttp: boolean;
  readonly check?: PreparedCall["check"] | undefined;
}

/** No verdict depends on these waits, in milliseconds. On a slow machine, less overlaps a fault. */
const reactionMs = 30;
const reconnectMs = 400;

/** A little more than the most common time limit of a request. */
const longestClientTimeoutMs = 11_000;

/** A subject's `disconnect` cannot see messages. It comes after some turns, then milliseconds. */
const turnStages = 6;
const stages = turnStages + 4;

/** Runs a trial until its calls have settled. The caller then verifies the store. */
export async function runTrial(store: TrackedStore, trial: Trial): Promise<TrialResult> {
  const scope = currentScope();
  // The number of trials is finite, so their calls are no endless output.
  if (scope !== undefined) scope.excused = scope.progress;
  const { relay } = store;
  const prepared = await trial.call.prepare(store, trial.size);
  if (relay !== undefined) await untilQuiet(relay);
  const fault = describeFault(trial, relay !== undefined);
  const data = { small: "", large: " with much data", multipart: " of over 5 MiB" }[trial.size];
  store.situation = `during ${trial.call.text}${data}, ${fault}`;
  if (trial.message !== Infinity) store.instance.recordFault(fault);

  const striking = relay?.aim(trial, trial.message);
  if (trial.message !== Infinity && trial.arrives === "nothing" && trial.ending === "cut") {
    // Recording the fault has just made this store the active one.
    const record = scope?.history?.position.store?.driverCalls;
    void striking?.then((hasStruck) => hasStruck && record?.noteLoss(trial.direction));
  }
  const calls = new RunningCalls(store, trial, prepared);
  let messages = { request: stages, reply: stages };
  if (relay !== undefined) {
    try {
      const first = Promise.race([striking, calls.ended]);
      if (await store.within(first, "the call did not settle")) await calls.duringFault(relay);
      messages = relay.messages;
    } finally {
      await relay.release();
    }
  } else if (trial.message !== Infinity) {
    await disconnectAt(store, trial.message, calls.ended);
  }
  const hasResolved = await calls.finish();
  const isHttp = relay?.hasSeenHttp === true;
  return {
    hasStruck: (await striking) ?? true,
    hasResolved,
    messages,
    isHttp,
    check: prepared.check,
  };
}

/** The call of a trial, and those beside it. */
class RunningCalls {
  /** Resolves when the trial's own call has settled. */
  readonly ended: Promise<void>;
  readonly #store: TrackedStore;
  readonly #trial: Trial;
  readonly #target: string | undefined;
  readonly #caller = new AbortController();
  readonly #call: Promise<unknown>;
  readonly #others: Promise<unknown>[] = [];

  constructor(store: TrackedStore, trial: Trial, prepared: PreparedCall) {
    this.#store = store;
    this.#trial = trial;
    this.#target = prepared.target;
    this.#call = prepared.start(this.#caller.signal);
    const note = (result: string): void => void (store.situation += `; the call ${result}`);
    this.ended = this.#call.then(
      () => note("resolved"),
      (error: unknown) => note(describeRejection(error)),
    );
    // These can share the call's batch or pipeline. They also shift its messages, so not always.
    if (trial.meanwhile === "other calls" && trial.ending === "cut") this.#startOthers("beside");
  }

  async duringFault(relay: AimingRelay): Promise<void> {
    const store = this.#store;
    const { meanwhile, ending } = this.#trial;
    switch (meanwhile) {
      case "nothing":
        if (ending !== "cut") await this.#giveUpAfter(reactionMs);
        return;
      case "other calls":
        this.#startOthers("during");
        if (await this.#giveUpAfter(ending === "cut client" ? reconnectMs : reactionMs))
          await this.#overwrite(ending === "cut client" ? reconnectMs : reactionMs);
        return;
      case "outage":
        relay.block();
        await settleWithin(this.ended, reconnectMs);
        await wait(reactionMs);
        relay.restore();
        return;
      case "timeout": {
        const patienceMs = Math.min(longestClientTimeoutMs, 0.4 * recoveryTimeoutMs());
        const hasEnded = await this.#giveUpAfter(patienceMs);
        this.#startOthers("during");
        if (hasEnded) await this.#overwrite(reconnectMs);
        store.lanes.progress++;
        return;
      }
      case "other handle": {
        relay.pause();
        // Only a precondition gives two writes of one resource a known order.
        const target = store.fixtures.preconditions.includes("replace") ? this.#target : undefined;
        await store.writeAsOther(target ?? "theirs");
        store.lanes.progress++;
      }
    }
  }

  /** Waits for all calls, and judges their errors. Returns whether the trial's call resolved. */
  async finish(): Promise<boolean> {
    const store = this.#store;
    const { call, meanwhile } = this.#trial;
    const failure = await store.within(rejection(this.#call), "the call did not settle");
    const hasLostRace = meanwhile === "other handle" && BackendError.is(failure?.value, "conflict");
    if (failure !== undefined && !hasLostRace) {
      // A subject's `open` may connect before it has a backend that converts errors.
      const isPlain = call.type === "open" || failure.value instanceof AssertionError;
      if (!isPlain && !BackendError.is(failure.value))
        fail(`${store.situation}; expected a BackendError, got ${show(failure.value)}`);
      this.#judge(failure.value);
      if (call.type === "open") await store.reopen();
    }
    for (const other of this.#others) {
      const result = await store.within(rejection(other), "a call beside it did not settle");
      if (result !== undefined) this.#judge(result.value);
    }
    return failure === undefined;
  }

  #judge(error: unknown): void {
    if (error instanceof AssertionError) throw error;
    const found = backendErrorIn(error);
    if (found !== undefined && !networkExplains(found))
      fail(`${this.#store.situation}; no network fault explains ${errorLine(found)}`, error);
  }

  #startOthers(prefix: string): void {
    const store = this.#store;
    const { type } = this.#trial.call;
    if (type === "open") return;
    // A restore would remove these resources, or not, depending on an order that nothing reveals.
    const names = type === "restore" ? [] : [`${prefix}-1`, `${prefix}-2`];
    const writes = names.map((name) => store.apply(name, store.newValue("new")));
    for (const call of [...writes, store.list()]) this.#others.push(awaitedLater<unknown>(call));
  }

  /** Returns whether the call has ended. Its caller aborts it only if its message is just late. */
  async #giveUpAfter(milliseconds: number): Promise<boolean> {
    if ((await settleWithin(this.ended, milliseconds)) !== timedOut) return true;
    if (this.#trial.ending !== "hold") return false;
    this.#caller.abort();
    return (await settleWithin(this.ended, reactionMs)) !== timedOut;
  }

  /** Gives a late request something to destroy. The write may have to wait for the fault's end. */
  async #overwrite(milliseconds: number): Promise<void> {
    // After a cut nothing comes late, and the write would only hide what the call has done.
    if (this.#target === undefined || this.#trial.ending === "cut") return;
    const writing = this.#store.write(this.#target, "later");
    this.#others.push(writing);
    await settleWithin(Promise.allSettled([writing]), milliseconds);
  }
}

/** Lets the polls that follow earlier calls pass, so that the messages counted are the call's. */
export async function untilQuiet(relay: AimingRelay): Promise<void> {
  const total = (): number => relay.messages.request + relay.messages.reply;
  // Count turns too: on a busy event loop, a timer fires before the sockets are read.
  for (let quietTurns = 0, left = 30; quietTurns < 4 && left > 0; left--) {
    const before = total();
    await wait(1);
    await nextTurn();
    quietTurns = total() === before ? quietTurns + 1 : 0;
  }
}

async function disconnectAt(
  store: TrackedStore,
  stage: number,
  ended: Promise<void>,
): Promise<void> {
  if (stage >= turnStages) await wait(2 ** (stage - turnStages));
  else for (let turn = 0; turn < stage; turn++) await nextTurn();
  const reconnect = await store.instance.disconnect();
  // Let the call notice the break before the connection can come back.
  await settleWithin(ended, 10);
  await reconnect?.();
}

const arrivals: Readonly<Record<Arrival, string>> = {
  nothing: "none",
  half: "half",
  "some records": "a part",
  "all but the end": "most",
  everything: "all",
};

const endings: Readonly<Record<Exclude<Ending, "error reply">, string>> = {
  cut: "the connection was cut",
  "cut client": "the client was cut off, and the server got the rest later",
  "cut server": "the server was cut off, which the client learned later",
  hold: "the connection stalled for a while",
};

function describeFault(trial: Trial, hasRelay: boolean): string {
  const { direction, message, arrives, ending, meanwhile } = trial;
  if (message === Infinity) return "there was no fault";
  if (!hasRelay) return "the connection broke";
  if (ending === "error reply") {
    const fate =
      direction === "request" ? "without forwarding it" : "after the server had answered it";
    const counting = trial.skipsReads === true ? " (not counting GET and HEAD)" : "";
    return `the relay answered HTTP request ${message + 1}${counting} with 503, ${fate}`;
  }
  const arrival = `${arrivals[arrives]} of ${direction} ${message + 1} arrived`;
  if (meanwhile === "outage") return `${arrival} before a short outage`;
  if (meanwhile === "other handle") return `${arrival} before the client went silent`;
  return `${arrival} before ${endings[ending]}`;
}

function describeRejection(error: unknown): string {
  const found = backendErrorIn(error);
  return found ? `rejected with "${found.code}" and outcome ${found.outcome}` : "rejected";
}
