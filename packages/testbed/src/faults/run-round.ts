/** Runs one round: a single fault, injected while clients and watches use the store. */

import { setTimeout as sleep } from "node:timers/promises";
import { HistoryRecorder, type OperationResult, type SubjectManifest } from "@engenho/conformance";
import { formatReference, type ResourceRef, type StoreBackend } from "@engenho/sdk";
import { runClient } from "./client.ts";
import { checkRound, type RoundResult } from "./check-round.ts";
import { Gate } from "./gate.ts";
import { Random } from "./random.ts";
import { clear, settled } from "./settle.ts";
import { WatchObserver } from "./watch-observer.ts";
import { writtenKind } from "./written-kind.ts";

/** What a fault gets in addition to the system under test. */
export interface Clients {
  readonly random: Random;
  /** Resolves when this many more writes have been acknowledged. */
  written(count: number): Promise<void>;
  /** Runs `work` while the clients make no calls. The watches go on. */
  paused(work: () => Promise<void>): Promise<void>;
}

/**
 * A fault to inject while clients use the system. `strike` must undo its damage before it resolves.
 */
export interface Fault<System> {
  readonly name: string;
  strike(system: System & Clients): Promise<void>;
}

/** The state that all rounds share. */
export interface Stage<System> {
  readonly system: System;
  /** Resolves when the system works again. */
  readonly healthy: () => Promise<void>;
  /** Handles of one store. The clients are spread evenly over them. */
  readonly handles: readonly [StoreBackend, ...StoreBackend[]];
  /** Writes and reads the clients' manifests. Default: the suite's own. */
  readonly manifest?: SubjectManifest;
  /** One watch for each handle. These stay open through all rounds. */
  readonly observers: readonly WatchObserver[];
}

const CLIENTS = 16;
const RESOURCES = 20;
/** The number of writes before a fault, and again after it. */
const CALM_WRITES = 100;
/** The number of writes after the start of a fault before another watch is resumed. */
const SOME_WRITES = 20;
/** How long to wait for the next writes to be acknowledged, even during a fault. */
const PROGRESS_MS = 60_000;

/** Runs a round and checks its history. The seed determines the clients' calls. */
export async function runRound<System>(
  fault: Fault<System>,
  { system, healthy, handles, observers, manifest }: Stage<System>,
  seed: number,
): Promise<RoundResult> {
  const random = new Random(seed);
  const recorder = new HistoryRecorder({ trouble: "told", ...(manifest && { manifest }) });
  const { kind } = writtenKind(handles[0]);
  const prefix = `r${seed}-`;
  const refs = Array.from({ length: RESOURCES }, (_, i) => ({
    kind,
    namespace: "default",
    name: `${prefix}${i}`,
  })) as [ResourceRef, ...ResourceRef[]];
  const resources = new Set(refs.map(formatReference));
  const concerns = (resource: string): boolean => resources.has(resource);
  for (const observer of observers) observer.begin({ concerns, recorder });

  const gate = new Gate();
  const paused = (work: () => Promise<void>): Promise<void> => gate.whileClosed(work);
  let acknowledged = 0;
  let isOver = false;
  const onWrite = ({ type }: OperationResult): void => {
    if (type === "created" || type === "replaced" || type === "deleted") acknowledged++;
  };
  const clients = Array.from({ length: CLIENTS }, (_, id) => {
    const backend = handles[id % handles.length] ?? handles[0];
    const plan = {
      id,
      backend,
      random: new Random(random.below(2 ** 31)),
      gate,
      recorder,
      refs,
      onWrite,
    };
    return runClient(plan, () => isOver);
  });
  const written = async (count: number): Promise<void> => {
    const enough = acknowledged + count;
    for (const began = performance.now(); acknowledged < enough; await sleep(20)) {
      if (performance.now() - began > PROGRESS_MS)
        throw new Error(
          `${fault.name}: fewer than ${count} writes were acknowledged within ${PROGRESS_MS} ms`,
        );
    }
  };
  const more: WatchObserver[] = [];
  const observe = (name: string, from?: WatchObserver): void => {
    const position = from?.position;
    const backend = random.pick(handles);
    // A cursor is valid only on the handle that issued it.
    const at = position === undefined ? {} : { from: position, backend: handles[0] };
    more.push(new WatchObserver({ name, backend, concerns, recorder, ...at }));
  };

  try {
    await written(CALM_WRITES);
    observe("a watch resumed from the first watch before the fault", observers[0]);
    const struck = fault.strike({ ...system, random, written, paused });
    observe("a watch started during the fault");
    const later = written(SOME_WRITES).then(() => {
      observe("a watch resumed from the first watch during the fault", observers[0]);
    });
    await Promise.all([struck, later]);
    await healthy();
    await written(CALM_WRITES);
    isOver = true;
    await Promise.all(clients);
    const all = [...observers, ...more];
    const final = await settled(handles[0], recorder, concerns, all);
    const watches = all.map((observer) => observer.observed(final));
    const result = checkRound(fault.name, recorder.history, watches);
    await clear(handles[0]);
    return result;
  } finally {
    isOver = true;
    await Promise.all([...clients, ...more.map((observer) => observer.close())]);
  }
}
