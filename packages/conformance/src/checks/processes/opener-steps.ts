/** What a second process does with a store. */

import { existsSync } from "node:fs";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import { type ChildStore, serveParent } from "../../stores/children/serve-parent.ts";
import { afterFileCall } from "../../stores/files/file-calls.ts";
import { errorLine } from "../../subject/error-line.ts";
import { Fixtures } from "../fixtures/fixtures.ts";
import type { OpenerReply, OpenerStep, OpenStep, Pause } from "./opener-messages.ts";

/** The parent's open may block its process until this one has released a lock. */
const longestPauseMs = 2_000;

let backend: StoreBackend;

export function serveSteps(): void {
  serveParent<OpenerReply>(async (step: OpenerStep, store) => {
    try {
      await run(step, store);
      store.reply({ type: "settled" });
    } catch (error) {
      const isLocked = BackendError.is(error, "locked");
      store.reply({ type: "settled", failure: { isLocked, error: errorLine(error) } });
    }
  });
}

async function run(step: OpenerStep, store: ChildStore<OpenerReply>): Promise<void> {
  if (step.do === "close") return await backend.close();
  if (step.do === "open") {
    backend = await open(step, store);
    return;
  }
  const { ref, format, body } = new Fixtures(backend.capabilities, store.subject).manifest({
    name: step.name,
  });
  await (step.do === "get" ? backend.get(ref, format) : backend.apply(format, body));
}

async function open(
  { directory, endpoint, clockAheadMs, pause }: OpenStep,
  { subject, context, reply }: ChildStore<OpenerReply>,
): Promise<StoreBackend> {
  const given = { ...context, directory, ...(endpoint && { endpoint }) };
  const reopen = (): Promise<StoreBackend> => subject.reopen?.(given) as Promise<StoreBackend>;
  if (pause !== undefined) return await withPause(pause, reply, reopen);
  return await (clockAheadMs === undefined ? reopen() : withDateAhead(clockAheadMs, reopen));
}

async function withPause<T>(
  { afterCalls, untilFile }: Pause,
  reply: (reply: OpenerReply) => void,
  action: () => Promise<T>,
): Promise<T> {
  let calls = 0;
  afterFileCall((lastCall) => {
    if (++calls !== afterCalls) return;
    reply({ type: "paused", lastCall });
    const sleeper = new Int32Array(new SharedArrayBuffer(4));
    const end = performance.now() + longestPauseMs;
    while (!existsSync(untilFile) && performance.now() < end) Atomics.wait(sleeper, 0, 0, 2);
  });
  try {
    return await action();
  } finally {
    afterFileCall(undefined);
  }
}

/** Affects `Date.now()` and `new Date()`. */
async function withDateAhead<T>(milliseconds: number, action: () => Promise<T>): Promise<T> {
  const RealDate = Date;
  const realNow = Date.now;
  Date.now = () => realNow() + milliseconds;
  globalThis.Date = new Proxy(RealDate, {
    construct: (target, args, newTarget) =>
      Reflect.construct(target, args.length === 0 ? [Date.now()] : args, newTarget),
  });
  try {
    return await action();
  } finally {
    globalThis.Date = RealDate;
    Date.now = realNow;
  }
}
