/** Runs rounds of faults for a given time. */

import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { HistoryRecorder } from "@engenho/conformance";
import type { StoreBackend } from "@engenho/sdk";
import type { RoundResult } from "./check-round.ts";
import { type Fault, runRound, type Stage } from "./run-round.ts";
import { WatchObserver } from "./watch-observer.ts";

/** The length and seed of a run. */
export interface RoundsPlan {
  /** Determines the clients' calls and the targets of faults. Round n uses the seed plus n. */
  readonly seed: number;
  /** The minimum duration. Each fault runs at least once. */
  readonly minutes: number;
  /** Called after each round. */
  readonly progress?: (round: RoundResult) => void;
}

/** The result of a run. */
export interface RoundsResult {
  readonly rounds: readonly RoundResult[];
  /**
   * How many bytes the live heap grew between the first cycle through all faults and the last
   * round.
   */
  readonly heapGrowth: number;
}

/**
 * Injects one fault after another while clients and watches use the handles. Closes the handles at
 * the end.
 */
export async function runRounds<System>(
  faults: readonly Fault<System>[],
  stage: Omit<Stage<System>, "observers">,
  { seed, minutes, progress }: RoundsPlan,
): Promise<RoundsResult> {
  const observers = stage.handles.map((backend, index) => {
    const name = `watch of handle ${index}`;
    const recorder = new HistoryRecorder();
    return new WatchObserver({ name, backend, concerns: () => false, recorder });
  });
  const rounds: RoundResult[] = [];
  const end = performance.now() + 60_000 * minutes;
  let afterFirst = 0;
  try {
    await Promise.all(observers.map((observer) => observer.replayed()));
    while (rounds.length < faults.length || performance.now() < end) {
      const fault = faults[rounds.length % faults.length] as Fault<System>;
      const round = await runRound(fault, { ...stage, observers }, seed + rounds.length);
      rounds.push(round);
      progress?.(round);
      if (rounds.length === faults.length) afterFirst = heapInUse();
    }
    return { rounds, heapGrowth: heapInUse() - afterFirst };
  } finally {
    for (const observer of observers) await observer.close();
    await closeAll(stage.handles);
  }
}

async function closeAll(handles: readonly StoreBackend[]): Promise<void> {
  for (const handle of handles) await handle.close();
}

/** The size of the heap in bytes, after garbage collection. */
function heapInUse(): number {
  setFlagsFromString("--expose-gc");
  const collect = runInNewContext("gc") as () => void;
  collect();
  collect();
  return process.memoryUsage().heapUsed;
}
