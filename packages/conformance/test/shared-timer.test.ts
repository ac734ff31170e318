/**
 * A library may have one timer for the whole process, as the parser of ioredis 5 has. The check
 * that happens to start it is not to blame while other checks keep it running.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { runInThisContext } from "node:vm";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { findLeaks } from "../src/stores/leaks/find-leaks.ts";
import { trackHandles } from "../src/stores/leaks/handle-tracker.ts";
import {
  createScope,
  noteProgress,
  type RequirementScope,
  runInScope,
} from "../src/stores/leaks/requirement-scope.ts";

beforeEach(() => trackHandles());

function newScope(): RequirementScope {
  return createScope("T-1", { timeoutMs: 60_000, measureSlowness: () => undefined });
}

/** Starts an interval from this file in a check of its own, and looks for that check's leaks. */
function leaveTimer(filename: string): { timer: NodeJS.Timeout; leaks: Promise<string[]> } {
  const start: () => NodeJS.Timeout = runInThisContext("() => setInterval(() => {}, 50)", {
    filename,
  });
  const scope = newScope();
  const timer = runInScope(scope, start);
  onTestFinished(() => clearInterval(timer));
  return { timer, leaks: findLeaks(scope, () => []) };
}

test("while another check works, only a library's timer may keep running", async () => {
  const other = newScope();
  const work = setInterval(() => noteProgress(other), 50);
  onTestFinished(() => clearInterval(work));
  const ofLibrary = leaveTimer("/app/node_modules/busy-parser/index.js");
  // Once a later timer is a leak, the usual allowance is over, whatever the machine's speed.
  await sleep(1_000);
  const ofDriver = leaveTimer("/app/driver.js");
  expect(await ofDriver.leaks).toEqual([expect.stringContaining("driver.js")]);
  clearInterval(ofLibrary.timer);
  expect(await ofLibrary.leaks).toEqual([]);
});

test("a library's timer that outlasts all work is a leak", async () => {
  const { leaks } = leaveTimer("/app/node_modules/idle-parser/index.js");
  expect(await leaks).toEqual([expect.stringContaining("a timer")]);
});
