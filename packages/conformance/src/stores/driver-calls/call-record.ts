/** The calls that reached the author's code for one store, over all of its handles. */

import { decodeEnvelope, type ResourceRef } from "@engenho/sdk";
import { tryReading } from "../history/entry-reference.ts";
import type { Direction } from "../relay/fault.ts";
import { CallWaits } from "./call-waits.ts";
import {
  type CallArguments,
  type DriverCall,
  type Handle,
  type Item,
  keyed,
} from "./driver-call.ts";

/** Bounds memory. Nearly every bug shows long before. */
const maxItems = 50_000;
const maxLaterCalls = 100;

/** These leave the resources as they are. Any other hook ends the comparison. */
const harmlessHooks: ReadonlySet<string> = new Set([
  "compact",
  "disconnect",
  "fail",
  "networkFault",
  "reconnect",
  "restart",
]);

/** Shared by all stores, because a crash image is compared with the writes to its original. */
let clock = 0;

export function tick(): number {
  return ++clock;
}

export class CallRecord {
  /** The record of the store that this one is a crash image of. */
  readonly original: CallRecord | undefined;
  /** In the order in which they started. */
  readonly calls: DriverCall[] = [];
  /** The last errors and hooks after the comparison has ended. */
  readonly laterCalls: DriverCall[] = [];
  readonly waits: CallWaits = new CallWaits();
  /** From this time on, the store may have changes that the record lacks. */
  endsAt: number = Infinity;
  /** The calls of a SQL plugin's `connect` and `query` that have not settled. */
  readonly runningSql: Set<DriverCall> = new Set();
  /** The last message that the relay lost while only calls of `query` were running. */
  lastLoss: { readonly direction: Direction; readonly calls: readonly DriverCall[] } | undefined;
  /** Called for each key that the author's code has read or written. */
  onWork: ((method: string, key: string) => void) | undefined;
  #items = 0;

  constructor(original?: CallRecord) {
    this.original = original;
  }

  get isComplete(): boolean {
    return this.endsAt === Infinity;
  }

  endComparison(): void {
    this.endsAt = Math.min(this.endsAt, tick());
  }

  /** Call it when the relay has cut a connection in place of delivering a message. */
  noteLoss(direction: Direction): void {
    const calls = [...this.runningSql];
    if (calls.length > 0 && calls.every(({ method }) => method === "query"))
      this.lastLoss = { direction, calls };
  }

  /** Counts what the record keeps. */
  grow(items: number): void {
    this.#items += items;
    if (this.#items > maxItems) this.endComparison();
  }

  start(method: string, args: CallArguments, handle?: Handle): DriverCall {
    const call = {
      method,
      start: tick(),
      end: Infinity,
      startedMs: performance.now(),
      ...args,
      ...(handle && { handle }),
    };
    if (this.isComplete) this.calls.push(call);
    else if (handle === undefined) this.#keepLater(call);
    this.grow(1 + (args.written?.length ?? 0));
    return call;
  }

  fail(call: DriverCall, error: unknown): void {
    call.end = tick();
    call.thrown = { error };
    if (call.start > this.endsAt && call.handle !== undefined) this.#keepLater(call);
  }

  /** Records how a call settles. The caller gets the call's own result or promise. */
  follow<T>(
    call: DriverCall,
    invoke: () => T,
    capture?: (result: Awaited<T>) => void,
    signal?: AbortSignal,
  ): T {
    const endWait = this.waits.begin(call, signal);
    const fail = (error: unknown): void => {
      this.fail(call, error);
      endWait();
    };
    const end = (result: Awaited<T>): void => {
      call.end = tick();
      endWait();
      this.noteWork(call, call.target ?? call.written?.[0]);
      this.capture(call, () => capture?.(result));
    };
    try {
      const answer = invoke();
      if (!isThenable(answer)) {
        end(answer as Awaited<T>);
        return answer;
      }
      // A query builder runs once for each `then`, so only its promise is shared.
      const promise = Promise.resolve(answer);
      promise.then(end, fail);
      return promise as T;
    } catch (error) {
      fail(error);
      throw error;
    }
  }

  noteWork({ handle, method }: DriverCall, item: Item | undefined): void {
    if (handle !== undefined && item !== undefined) this.onWork?.(method, item.key);
  }

  /** Reads a result, which may have any shape. The SDK reports a malformed one. */
  capture(call: DriverCall, read: () => void): void {
    try {
      if (this.isComplete) read();
    } catch {
      call.isVoid = true;
      // Its position and revision are unknown.
      if (call.written !== undefined) this.endComparison();
    }
  }

  /** Runs and records one of the subject's hooks. */
  hook<T>(name: string, [argument]: readonly unknown[], invoke: () => T): T {
    const ref = name.startsWith("outside.") ? outsideReference(argument) : undefined;
    if (ref === undefined && !harmlessHooks.has(name)) this.endComparison();
    const args = {
      ...(ref && { written: [keyed(ref)] }),
      ...(typeof argument === "string" && { argument }),
    };
    return this.follow(this.start(name, args), invoke);
  }

  #keepLater(call: DriverCall): void {
    if (this.laterCalls.push(call) > maxLaterCalls) this.laterCalls.shift();
  }
}

function outsideReference(argument: unknown): ResourceRef | undefined {
  if (!(argument instanceof Uint8Array)) return argument as ResourceRef;
  return tryReading(() => decodeEnvelope(argument).ref);
}

export function isThenable(value: unknown): boolean {
  return typeof (value as Partial<PromiseLike<unknown>> | null | undefined)?.then === "function";
}
