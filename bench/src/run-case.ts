/**
 * Runs one case. The subject, floor and peers take turns, so that noise on the machine affects them
 * equally.
 */

import { type Spread, spreadOf, timeRun } from "@engenho/sdk/internal";
import type { BenchCase, Contestant, Size, Trial } from "./bench-case.ts";
import { measureMemory } from "./memory.ts";
import { type CaseResult, isMet, type Row } from "./results.ts";

/** Odd numbers, so that the median is an actual round. */
const defaultRounds: Readonly<Record<Size, number>> = { full: 7, small: 5, tiny: 1 };

/** One measurement of one contestant. */
interface Sample {
  readonly figure: number;
  /** For memory: the part that belongs to V8. */
  readonly heap?: number;
}

/** Measures one contestant once, in this round. */
type Measure = (round: number) => Promise<Sample>;

/** A contestant and its samples. */
interface Entrant {
  readonly role: Row["role"];
  readonly contestant: Contestant;
  readonly samples: Sample[];
}

/**
 * Opens and warms up all contestants, then runs each once in every round, in rotating order.
 * Rejects with any error that a contestant throws.
 */
export async function runCase(
  suite: string,
  benchCase: BenchCase,
  size: Size,
): Promise<CaseResult> {
  const { name, measures, bar, operations, unit } = benchCase;
  const entrants = entrantsOf(benchCase);
  const rounds = (benchCase.rounds ?? defaultRounds)[size];
  if (measures === "memory") {
    await takeTurns(
      entrants.map(
        ({ contestant }) =>
          () =>
            measureMemory({ suite, case: name, contestant: contestant.name, size }),
      ),
      entrants,
      rounds,
    );
  } else {
    await measureInProcess(benchCase, entrants, size, rounds);
  }
  const rows = rowsOf(entrants);
  const targeted = rows.find(({ role }) => role === "floor")?.ratio ?? rows[0]?.figure;
  return {
    name,
    measures,
    unit: unit ?? (measures === "memory" ? "bytes" : "s"),
    operations: operations[size],
    rounds,
    rows,
    bar: bar ?? null,
    isMet: bar === undefined || targeted === undefined ? null : isMet(bar, targeted.median),
  };
}

function entrantsOf({ subject, floor, peers = [] }: BenchCase): readonly Entrant[] {
  return [
    { role: "subject", contestant: subject, samples: [] },
    ...(floor === undefined ? [] : [{ role: "floor" as const, contestant: floor, samples: [] }]),
    ...peers.map((contestant) => ({ role: "peer" as const, contestant, samples: [] })),
  ];
}

async function measureInProcess(
  { measures, operations, isWarm }: BenchCase,
  entrants: readonly Entrant[],
  size: Size,
  rounds: number,
): Promise<void> {
  const trials: Trial[] = [];
  try {
    for (const { contestant } of entrants) {
      trials.push(await contestant.open(operations[size], size));
    }
    const turns = trials.map((trial): Measure => async (round) => {
      const seconds = await timed(trial, round);
      if (trial.figure !== undefined) return { figure: trial.figure() };
      return { figure: measures === "rate" ? operations[size] / seconds : seconds };
    });
    // Unmeasured rounds let V8 optimise the code and size its heap. Cases in seconds skip them.
    const warmUp = measures === "seconds" || isWarm === true || size === "tiny" ? [] : [-2, -1];
    for (const round of warmUp) for (const turn of turns) await turn(round);
    await takeTurns(turns, entrants, rounds);
  } finally {
    for (const trial of trials) await trial.close?.();
  }
}

async function takeTurns(
  turns: readonly Measure[],
  entrants: readonly Entrant[],
  rounds: number,
): Promise<void> {
  for (let round = 0; round < rounds; round++) {
    for (let i = 0; i < turns.length; i++) {
      const who = (round + i) % turns.length;
      const sample = await turns[who]?.(round);
      if (sample !== undefined) entrants[who]?.samples.push(sample);
    }
  }
}

/** Times one run in seconds. */
async function timed(trial: Trial, round: number): Promise<number> {
  await trial.before?.(round);
  const seconds = await timeRun(() => trial.run());
  await trial.after?.();
  return seconds;
}

function rowsOf(entrants: readonly Entrant[]): readonly Row[] {
  const [subject] = entrants;
  return entrants.map((entrant): Row => {
    const { role, contestant, samples } = entrant;
    const heaps = samples.flatMap(({ heap }) => heap ?? []);
    return {
      role,
      name: contestant.name,
      note: contestant.note ?? null,
      figure: spreadOf(samples.map(({ figure }) => figure)),
      ratio: entrant === subject ? null : ratiosOf(subject?.samples ?? [], samples),
      heap: heaps.length === 0 ? null : spreadOf(heaps),
    };
  });
}

/**
 * Computes the ratio round by round, not from the medians, because noise in one round affects both
 * sides.
 */
function ratiosOf(subject: readonly Sample[], other: readonly Sample[]): Spread {
  return spreadOf(subject.map(({ figure }, i) => figure / (other[i]?.figure ?? Number.NaN)));
}
