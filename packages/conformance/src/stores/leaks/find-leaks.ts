/** Tells leaks from the handles that a client library ends by itself soon after `close`. */

import { setTimeout as sleep } from "node:timers/promises";
import { waitUntil } from "../timing/deadline.ts";
import { type LeftHandle, leftHandles } from "./handle-tracker.ts";
import {
  type LiveHandle,
  type RequirementScope,
  runOutsideScopes,
  totalProgress,
} from "./requirement-scope.ts";

/** How long the operating system gets to release closed handles. */
const releaseMs = 250;

/** The longest timer that may run out after `close`, such as a client's limit on shutting down. */
const shortTimerMs = 5_000;

/** How long a pool may keep an idle connection. This is the default of `pg`. */
const idlePoolMs = 10_000;

/** How long short timers may repeat or renew one another. */
const repeatingMs = 6_000;

/** A shutdown may have a few stages, each of which gets its full time. */
const mostLaterTimers = 2;

/** The timers that did not end. A leak fails most checks, and they need not all wait for it. */
const endless = new Set<string>();

const pollMs = 50;

/** Describes each leak of a scope whose stores are closed. */
export async function findLeaks(
  scope: RequirementScope,
  openFiles: () => readonly string[],
): Promise<string[]> {
  scope.isClosed = true;
  const written = new Map<LiveHandle, number | undefined>();
  // Nothing of this scope writes any more, so the pool has lent such a socket to another check.
  const isLent = ({ handle, isPooled }: LeftHandle): boolean =>
    isPooled && written.has(handle) && written.get(handle) !== handle.stream?.bytesWritten;
  const left = (): LeftHandle[] => leftHandles(scope).filter((each) => !isLent(each));
  const leaks = (): string[] => [
    ...left().map(({ description }) => description),
    ...openFiles().map((path) => `the open file ${path}`),
  ];
  let found: string[] = [];
  const waitForRelease = (): Promise<void> =>
    waitUntil(() => (found = leaks()).length === 0, releaseMs);

  await waitForRelease();
  if (left().some((each) => allowanceMs(each) > 0)) {
    for (const { handle } of left()) written.set(handle, handle.stream?.bytesWritten);
    if (await runOut(left)) await waitForRelease();
    else found = leaks();
  }
  return found;
}

/** Waits for the handles that may end by themselves. Returns whether they did. */
async function runOut(left: () => readonly LeftHandle[]): Promise<boolean> {
  const seen = new Set<LiveHandle>();
  const most = left().length + mostLaterTimers;
  let stagesEndAt = 0;
  // Time is counted in polls, which a busy machine delays as much as it does the timers.
  let now = 0;
  let repeatsEndAt = repeatingMs;
  let progress = totalProgress();
  // A polling loop has no timer while it waits for a reply, so one quiet moment proves nothing.
  for (let quietMs = 0; quietMs < releaseMs; quietMs += pollMs) {
    const ending = left().filter((each) => allowanceMs(each) > 0);
    for (const each of ending.filter(({ handle }) => !seen.has(handle))) {
      seen.add(each.handle);
      if (seen.size <= most) stagesEndAt = Math.max(stagesEndAt, now + allowanceMs(each));
    }
    const repeating = ending.filter(
      ({ handle, description }) => handle.timer !== undefined && !endless.has(description),
    );
    // A library may have one timer for the whole process, which other checks keep running.
    const mayBeShared = repeating.some(({ isLibrary }) => isLibrary);
    if (mayBeShared && totalProgress() !== progress) repeatsEndAt = now + repeatingMs;
    progress = totalProgress();
    if (ending.length > 0) {
      if (now > stagesEndAt && (now > repeatsEndAt || repeating.length === 0)) {
        for (const { description } of repeating) endless.add(description);
        return false;
      }
      quietMs = 0;
    }
    await runOutsideScopes(() => sleep(pollMs));
    now += pollMs;
  }
  return true;
}

/** How long a handle may still take to end. It is 0 if nothing suggests that it will. */
function allowanceMs({ handle: { timer, stream }, isPooled }: LeftHandle): number {
  const slackMs = 1_000;
  if (timer === undefined) return isPooled && stream !== undefined ? idlePoolMs + slackMs : 0;
  // Node has no public way to read a timer's delay.
  const delayMs = Number(Reflect.get(timer, "_idleTimeout"));
  return delayMs <= (isPooled ? idlePoolMs : shortTimerMs) ? delayMs + slackMs : 0;
}
