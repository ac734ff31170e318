/**
 * Stops another process in the middle of its open or close, and lets this one open the store
 * meanwhile. A plain race would seldom hit the moment between two of its steps.
 */

import type { StoreBackend } from "@engenho/sdk";
import type { RunSize } from "../../stores/check-settings.ts";
import type { Store } from "../../stores/context.ts";
import { settleWithin } from "../../stores/timing/deadline.ts";
import { withResultTimeout } from "../../stores/timing/result-timeout.ts";
import { rejection } from "../assertions.ts";
import { applyNamed } from "../fixtures/apply-manifests.ts";
import type { Opener } from "./opener.ts";
import { type StopPoint, stopThere } from "./stop-there.ts";

export interface Overtaking extends StopPoint {
  /** Whether this process has closed the store again when the other one goes on. */
  readonly closesFirst: boolean;
}

export interface Overtaken {
  /** What happened, for the message of a failure. */
  readonly situation: string;
  /** The names of the resources whose applies were acknowledged. */
  readonly written: readonly string[];
  /** Whether this process's open was refused. */
  readonly wasRefused: boolean;
  /** Whether the other process wrote between two writes of this one's handle. */
  readonly haveBothWritten: boolean;
}

/** This process's open may wait for a lock that the stopped one has. */
const overtakingMs = 1_000;

interface Effort {
  /** The most points of one open or close. */
  readonly points: number;
  /** If this process is refused at so many points in a row, the other one has its lock. */
  readonly lockedPoints: number;
  /** Limits the rounds of a store whose opens wait for the lock. */
  readonly budgetMs: number;
}

const efforts: Readonly<Record<RunSize, Effort>> = {
  minimal: { points: 8, lockedPoints: 2, budgetMs: 5_000 },
  quick: { points: 12, lockedPoints: 2, budgetMs: 8_000 },
  default: { points: 40, lockedPoints: 4, budgetMs: 20_000 },
  full: { points: 120, lockedPoints: 8, budgetMs: 60_000 },
};

/**
 * Overtakes the other process at each of its first points, in both ways.
 *
 * @param round Prepares a store, calls `overtake`, judges its result and returns it.
 */
export async function atEachPoint(
  size: RunSize,
  counted: Overtaking["counted"],
  round: (overtaking: Overtaking) => Promise<Overtaken | undefined>,
): Promise<void> {
  const { points, lockedPoints, budgetMs } = efforts[size];
  const end = performance.now() + budgetMs;
  let lastEntry = 0;
  for (let point = 1; point <= points && performance.now() < end; point++) {
    const met = await round({ point, counted, closesFirst: false });
    if (met === undefined) return;
    if (!met.wasRefused) {
      lastEntry = point;
      await round({ point, counted, closesFirst: true });
    } else if (counted !== "file calls of close" && point - lastEntry >= lockedPoints) return;
  }
}

/**
 * Either open, and any write, may fail, because contenders can all back off. Both handles are
 * closed afterwards. Returns undefined if the other process has no such point.
 */
export async function overtake(
  store: Store,
  child: Opener,
  overtaking: Overtaking,
): Promise<Overtaken | undefined> {
  const { point, counted, closesFirst } = overtaking;
  const prefix = `${counted.endsWith("close") ? "close" : "open"}-${point}-${closesFirst ? "passed" : "met"}`;
  const written: string[] = [];
  async function writeHere(backend: StoreBackend): Promise<boolean> {
    const name = `${prefix}-here-${written.length}`;
    const isWritten = (await rejection(applyNamed(backend, name))) === undefined;
    if (isWritten) written.push(name);
    return isWritten;
  }

  let held: StoreBackend | undefined;
  const openings: Promise<boolean>[] = [];
  /** Resolves to false if the open is refused. */
  async function openHere(isKeptOpen: boolean): Promise<boolean> {
    const backend = await store.openAgain().catch(() => undefined);
    if (backend === undefined) return false;
    if ((await writeHere(backend)) && isKeptOpen) held = backend;
    else await rejection(backend.close());
    return true;
  }
  async function tryHere(isKeptOpen: boolean): Promise<void> {
    const opening = openHere(isKeptOpen);
    openings.push(opening);
    await settleWithin(opening, overtakingMs);
  }

  const { stop, isOpenThere } = await stopThere(store, child, overtaking, () =>
    tryHere(!closesFirst),
  );
  const meanwhile = closesFirst
    ? "opened the store, wrote and closed it"
    : "opened the store and wrote";
  const situation = `a second process was paused ${stop}, while this one ${meanwhile}`;
  let haveBothWritten = false;
  if (isOpenThere) {
    // That close may have removed the file that the other process has since locked.
    if (closesFirst) await tryHere(true);
    const holder = held;
    const name = `${prefix}-there`;
    if ((await child.attempt({ do: "apply", name }, situation)) === undefined) {
      written.push(name);
      haveBothWritten = holder !== undefined && (await writeHere(holder));
    }
    await child.attempt({ do: "close" }, situation);
  }
  const what = `${situation}: this process's open did not settle`;
  const [wasAdmitted] = await withResultTimeout(Promise.all(openings), what, 0.7);
  if (held !== undefined) await rejection(held.close());
  if (stop === undefined) return undefined;
  return { situation, written, wasRefused: wasAdmitted === false, haveBothWritten };
}
