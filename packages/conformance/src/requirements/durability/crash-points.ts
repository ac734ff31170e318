/**
 * Takes crash images throughout a write: at each storage step if the subject has `steps`, otherwise
 * at event loop turns or at the write's own waits.
 */

import { assert, assertResolves } from "../../checks/assertions.ts";
import type { Context, Instance, StepListener, Store } from "../../stores/context.ts";
import { settleWithin } from "../../stores/timing/deadline.ts";
import { nextTurn } from "../../stores/timing/next-turn.ts";
import { WriteWaits } from "../../stores/timing/write-waits.ts";

/** The subject hook that takes the crash image. */
export type CrashHook = "crash" | "cutPower";

/** The opened crash image from one point of a write. */
interface CrashImage {
  readonly end: Instance;
  /** The number of its crash point, from 1. */
  readonly number: number;
  /** Whether the write had been acknowledged by then. */
  readonly isAcknowledged: boolean;
  /** Whether the `close` that follows the write had begun by then. */
  readonly isClosing: boolean;
}

/** A store whose last write is interrupted at every crash point. */
export interface CrashingStore {
  readonly store: Store;
  /**
   * Makes a write, and opens a crash image from each of its crash points and from just after it. If
   * the subject has `steps`, the store is then closed and each step of closing is a crash point
   * too, because deferred work happens there at the latest. `onStep` receives the steps of opening
   * the images.
   */
  lastWrite(
    write: () => Promise<unknown>,
    what: string,
    onStep?: StepListener,
  ): Promise<readonly CrashImage[]>;
}

/**
 * Without `steps`, the first crash points are consecutive event loop turns. Later ones are
 * increasingly far apart.
 */
const pointsAtEachTurn = 8;

/** A request to a server takes many turns, so further turns would only repeat the same image. */
const pointsAtEachTurnOnServer = 2;

/** Which of a write's crash images to take, if they may not all be open at once. */
export interface ImageRange {
  readonly skip: number;
  readonly count: number;
  /** Whether the crash points are the write's own waits, and not moments in time. */
  readonly isAtWaits?: boolean;
}

/** Opens a fresh store. The range applies only to images from before the acknowledgement. */
export async function openCrashingStore(
  context: Context,
  by: CrashHook,
  { skip, count, isAtWaits = false }: ImageRange = { skip: 0, count: Infinity },
): Promise<CrashingStore> {
  let take: (() => void) | undefined;
  const store = await context.openAnother((_, kind) => {
    if (by === "cutPower" || kind === "change") take?.();
  });
  const turns =
    context.subject.endpoint === undefined ? pointsAtEachTurn : pointsAtEachTurnOnServer;
  const lastWrite: CrashingStore["lastWrite"] = async (write, what, onStep) => {
    const points: Promise<CrashImage>[] = [];
    let passed = 0;
    let isDone = false;
    let isClosing = false;
    const taken = (): void => {
      const phase = { isAcknowledged: isDone, isClosing };
      for (let time = 0; time < imagesPerPoint(by); time++) {
        const number = ++passed;
        if (!isDone && (number <= skip || number > skip + count)) continue;
        const point = store.left(by, onStep).then((end) => ({ end, number, ...phase }));
        point.catch(() => {}); // awaited below
        points.push(point);
      }
    };
    if (context.hasSteps) take = taken;
    const waits = isAtWaits ? new WriteWaits() : undefined;
    const written = (waits?.run(write) ?? write()).finally(() => (isDone = true));
    written.catch(() => {}); // awaited below
    for (let point = 0; !context.hasSteps && !isDone; point++) {
      taken();
      await (waits?.next(written) ?? pause(point - turns, written));
    }
    await written;
    assert(
      passed > 0,
      `the subject declares steps: true, but context.step() was never called during ${what}`,
    );
    taken();
    isClosing = true;
    if (context.hasSteps) await assertResolves(store.backend.close(), `closing after ${what}`);
    take = undefined;
    return await assertResolves(
      Promise.all(points),
      `opening the store after ${nameOf(by)} during ${what}`,
    );
  };
  return { store, lastWrite };
}

/**
 * Waits for the next crash point: one turn at first, later 1, 2, 4, … ms, but no longer than the
 * write takes.
 */
async function pause(exponent: number, written: Promise<unknown>): Promise<void> {
  if (exponent < 0) return nextTurn();
  const done = written.then(
    () => {},
    () => {},
  );
  await settleWithin(done, 2 ** exponent);
}

/** What a power loss leaves is random, so it gets two images. */
export function imagesPerPoint(by: CrashHook): number {
  return by === "crash" ? 1 : 2;
}

/** The name of a crash kind in messages. */
export function nameOf(by: CrashHook): string {
  return by === "crash" ? "a crash" : "a power loss";
}
