/**
 * Stops another process in the middle of its open, and lets this one open the store meanwhile. A
 * plain race would seldom hit the moment between two of its steps.
 */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { StoreBackend } from "@engenho/sdk";
import type { RunSize } from "../../stores/check-settings.ts";
import type { Store } from "../../stores/context.ts";
import {
  makeTemporaryDirectory,
  removeTemporaryDirectory,
} from "../../stores/leaks/temporary-directories.ts";
import type { Fault } from "../../stores/relay/fault.ts";
import { type AimingRelay, aiming } from "../../stores/relay/relay.ts";
import { settleWithin } from "../../stores/timing/deadline.ts";
import { withResultTimeout } from "../../stores/timing/result-timeout.ts";
import { rejection } from "../assertions.ts";
import { applyNamed } from "../fixtures/apply-manifests.ts";
import type { Opener } from "./opener.ts";

export interface Overtaking {
  /** The number of file calls, or of requests, after which the other process stops. */
  readonly point: number;
  readonly counted: "file calls" | "requests";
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

const heldRequest: Fault = { direction: "request", arrives: "nothing", ending: "hold" };

interface Effort {
  /** The most points of one open. */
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
 * Overtakes an open at each of its first points, in both ways.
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
    } else if (point - lastEntry >= lockedPoints) return;
  }
}

/**
 * Either open, and any write, may fail, because contenders can all back off. Both handles are
 * closed afterwards. Returns undefined if the open has no such point.
 */
export async function overtake(
  store: Store,
  child: Opener,
  overtaking: Overtaking,
): Promise<Overtaken | undefined> {
  const { point, closesFirst } = overtaking;
  const prefix = `${closesFirst ? "passed" : "met"}-${point}`;
  const written: string[] = [];
  async function writeHere(backend: StoreBackend, name: string): Promise<boolean> {
    const isWritten = (await rejection(applyNamed(backend, name))) === undefined;
    if (isWritten) written.push(name);
    return isWritten;
  }

  let wasRefused = false;
  let held: StoreBackend | undefined;
  let opening: Promise<void> | undefined;
  async function openHere(): Promise<void> {
    const backend = await store.openAgain().catch(() => undefined);
    wasRefused = backend === undefined;
    if (backend === undefined) return;
    const isWritten = await writeHere(backend, `${prefix}-first`);
    if (isWritten && !closesFirst) held = backend;
    else await rejection(backend.close());
  }

  const { stop, isOpenThere } = await openWithStop(store, child, overtaking, async () => {
    opening = openHere();
    await settleWithin(opening, overtakingMs);
  });
  const meanwhile = closesFirst ? "opened, wrote and closed it" : "opened it and wrote";
  const situation = `a second process was paused in its open of the store, after ${stop}, while this one ${meanwhile}`;
  let haveBothWritten = false;
  if (isOpenThere) {
    const holder = held;
    const name = `${prefix}-second`;
    if ((await child.attempt({ do: "apply", name }, situation)) === undefined) {
      written.push(name);
      haveBothWritten = holder !== undefined && (await writeHere(holder, `${prefix}-third`));
    }
    await child.attempt({ do: "close" }, situation);
  }
  if (opening === undefined) return undefined;
  await withResultTimeout(opening, `${situation}: this process's open did not settle`, 0.7);
  if (held !== undefined) await rejection(held.close());
  return { situation, written, wasRefused, haveBothWritten };
}

interface StoppedOpen {
  /** Where the process stopped, if it did. */
  readonly stop: string;
  readonly isOpenThere: boolean;
}

async function openWithStop(
  store: Store,
  child: Opener,
  { point, counted }: Overtaking,
  meanwhile: () => Promise<void>,
): Promise<StoppedOpen> {
  const directory = await store.lendToChildren();
  const situation = "while this process opened the store too";
  if (counted === "requests") {
    const relay = aiming(store.relay) as AimingRelay;
    const resumed = relay.aim(heldRequest, point).then(async (isHeld) => {
      if (isHeld) await meanwhile().then(() => relay.release());
    });
    const endpoint = { host: relay.host, port: relay.port };
    const failure = await child.attempt({ do: "open", directory, endpoint }, situation);
    await relay.release();
    await resumed;
    return { stop: `${point} of its requests`, isOpenThere: failure === undefined };
  }

  const signals = makeTemporaryDirectory();
  const pause = { afterCalls: point, untilFile: join(signals, "resume") };
  let stop = "";
  let resumed: Promise<void> | undefined;
  try {
    const failure = await child.attempt({ do: "open", directory, pause }, situation, (call) => {
      stop = `its file call ${point} (${call})`;
      resumed = meanwhile().then(() => writeFileSync(pause.untilFile, ""));
    });
    return { stop, isOpenThere: failure === undefined };
  } finally {
    await resumed;
    await removeTemporaryDirectory(signals);
  }
}
