/** What a second process does with a store. */

import { existsSync } from "node:fs";
import { basename } from "node:path";
import { BackendError, type StoreBackend } from "@engenho/sdk";
import { type ChildStore, serveParent } from "../../stores/children/serve-parent.ts";
import { afterFileCall, type FileCall, onFileCall } from "../../stores/files/file-calls.ts";
import { errorLine } from "../../subject/error-line.ts";
import { Fixtures } from "../fixtures/fixtures.ts";
import { openAs } from "../ways-to-open.ts";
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
  if (step.do === "close") return await close(step.pause, store);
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
  { directory, command, endpoint, clockAheadMs, pause }: OpenStep,
  { subject, context, reply }: ChildStore<OpenerReply>,
): Promise<StoreBackend> {
  const given = { ...context, directory, ...(endpoint && { endpoint }) };
  const reopen = (): Promise<StoreBackend> =>
    command === undefined
      ? (subject.reopen?.(given) as Promise<StoreBackend>)
      : openAs(subject, given, command);
  // After a read, the next step may be one of native code, such as taking a lock.
  afterFileCall(pause && pausing(pause, reply));
  try {
    return await (clockAheadMs === undefined ? reopen() : withDateAhead(clockAheadMs, reopen));
  } finally {
    afterFileCall(undefined);
  }
}

async function close(pause: Pause | undefined, { reply }: ChildStore<OpenerReply>): Promise<void> {
  // Before a write, the last step may have been one of native code, such as releasing a lock.
  onFileCall(pause && pausing(pause, reply));
  try {
    await backend.close();
  } finally {
    onFileCall(undefined);
  }
}

function pausing(
  { atCall, untilFile }: Pause,
  reply: (reply: OpenerReply) => void,
): (call: FileCall) => void {
  let calls = 0;
  return ({ name, path }) => {
    if (++calls !== atCall) return;
    reply({ type: "paused", call: path === undefined ? name : `${name} of ${basename(path)}` });
    const sleeper = new Int32Array(new SharedArrayBuffer(4));
    const end = performance.now() + longestPauseMs;
    while (!existsSync(untilFile) && performance.now() < end) Atomics.wait(sleeper, 0, 0, 2);
  };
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
