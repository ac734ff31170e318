/** Node ends a process at a signal that has no listener. */

import { EventEmitter } from "node:events";
import { expect, onTestFinished, test, vi } from "vitest";
import { onFirstSignal } from "../src/terminal/first-signal.ts";

test("a Ctrl-C that comes twice is one, and a later one ends the process", () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const process = new EventEmitter();
  let isEnding = false;
  onFirstSignal(process, () => (isEnding = true));
  process.emit("SIGINT");
  expect(isEnding).toBe(true);
  vi.advanceTimersByTime(100);
  expect(process.listenerCount("SIGINT")).toBe(1);
  vi.advanceTimersByTime(900);
  expect(process.eventNames()).toEqual([]);
});
