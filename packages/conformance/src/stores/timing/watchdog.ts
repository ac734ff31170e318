/**
 * Kills the process if a subject blocks the event loop, where no timer or signal handler can run.
 */

import { Worker } from "node:worker_threads";
import { lastCall } from "./last-call.ts";

/** Milliseconds between the main thread's heartbeats, and between the watchdog's checks. */
const beatMs = 500;

/**
 * The watchdog thread. It counts its own ticks instead of time, so a suspended machine does not
 * trigger it.
 */
const source = `
  const { workerData } = require("node:worker_threads");
  const { closeSync, writeSync } = require("node:fs");
  let seen = -1;
  let silent = 0;
  const timer = setInterval(() => {
    const beat = Atomics.load(workerData.beats, 0);
    silent = beat === seen ? silent + 1 : 0;
    seen = beat;
    if (silent < workerData.maxSilentTicks) return;
    clearInterval(timer);
    const call = Buffer.from(workerData.lastCall).toString().replaceAll("\\0", "");
    writeSync(2, workerData.message + (call && "; the last call was " + call) + "\\n");
    process.kill(process.pid, "SIGKILL");
    // The first process of a container survives that. The inspector can interrupt its main thread.
    closeSync(2); // Node would print that it waits for a debugger.
    const session = new (require("node:inspector").Session)();
    session.connectToMainThread();
    session.post("Runtime.evaluate", { expression: "process.reallyExit(137)" });
    setInterval(() => {}, ${beatMs});
  }, ${beatMs});
`;

/** Kills this process if its event loop is blocked for ten times the timeout. */
export function startWatchdog(timeoutMs: number): void {
  const limitMs = 10 * timeoutMs;
  const beats = new Int32Array(new SharedArrayBuffer(4));
  setInterval(() => Atomics.add(beats, 0, 1), beatMs).unref();
  const seconds = Math.round(limitMs / 1_000);
  const message =
    `conformance: the subject blocked the event loop for ${seconds} s: killing the process, ` +
    "test stores may be left behind";
  const maxSilentTicks = Math.ceil(limitMs / beatMs);
  new Worker(source, {
    eval: true,
    workerData: { beats, maxSilentTicks, message, lastCall },
  }).unref();
}
