/** Compares the CPU time of one operation in a large store with that in a tenth of it. */

import type { BenchCase, Contestant } from "../../src/bench-case.ts";
import type { Shape } from "./objects.ts";

const growth = 10;

/** A constant cost may double, and a linear one may grow twice as fast as the store. */
const tolerance = 2;

/** Something that holds a filled store. */
export interface Fixture extends AsyncDisposable {
  /** The CPU time that the measured code has used so far. */
  cpuSeconds(): number;
}

export interface Operation<Held> {
  readonly name: string;
  /**
   * Whether its job stays the same in a larger store, or grows with it. A `scan` has a constant
   * job, but is allowed to look at all objects.
   */
  readonly job: "constant" | "linear" | "scan";
  /** Default: `mixed`. */
  readonly shape?: Shape;
  /** A stricter target than that of its job. */
  readonly atMost?: number;
  /** The calls in one round, in the large store. Default: 200 if the job is constant, else 1. */
  readonly calls?: number;
  /** Whether a call takes seconds. It is then measured once, without a warm-up. */
  readonly isSlow?: boolean;
  /** Prepares one call, and is not measured. */
  before?(held: Held, call: number): Promise<unknown>;
  /** @param call A number that no other call in this store gets. */
  run(held: Held, call: number): Promise<unknown>;
}

export interface Subject<Held extends Fixture> {
  readonly name: string;
  open(shape: Shape, count: number): Promise<Held>;
}

export function growthCase<Held extends Fixture>(
  subject: Subject<Held>,
  operation: Operation<Held>,
): BenchCase {
  const { name, job, shape = "mixed" } = operation;
  const limit = tolerance * (job === "constant" ? 1 : growth);
  return {
    name: `${subject.name}: ${name}${shape === "mixed" ? "" : `, ${shape}`}`,
    measures: "seconds",
    unit: "ms",
    operations: { full: 50_000, small: 10_000, tiny: 1_000 },
    rounds: operation.isSlow ? { full: 1, small: 1, tiny: 1 } : { full: 5, small: 3, tiny: 1 },
    subject: contestant("large store", 1, subject, operation),
    floor: contestant("a tenth of it", growth, subject, operation),
    bar: { atMost: operation.atMost ?? limit },
  };
}

/** Compares the operation in the large store with the same in another checkout. */
export function besideBaseline<Held extends Fixture>(
  subject: Subject<Held>,
  baseline: Subject<Held>,
  operation: Operation<Held>,
): BenchCase {
  const own = growthCase(subject, operation);
  return {
    ...own,
    name: `compared: ${own.name}`,
    rounds: { full: 21, small: 5, tiny: 1 },
    subject: contestant("this checkout", 1, subject, operation),
    floor: contestant("the baseline", 1, baseline, operation),
    bar: { atMost: 1.1 },
  };
}

/** Its figure is the milliseconds of CPU time for one call. */
function contestant<Held extends Fixture>(
  name: string,
  divisor: number,
  subject: Subject<Held>,
  operation: Operation<Held>,
): Contestant {
  const { job, shape = "mixed", calls = job === "constant" ? 200 : 1 } = operation;
  return {
    name,
    async open(resources, size) {
      const held = await subject.open(shape, resources / divisor);
      const isRepeated = operation.isSlow !== true && size !== "tiny";
      // Both stores get the same work in total. Otherwise V8 would optimise only the large one's.
      const count = isRepeated ? calls * (job === "linear" ? divisor : 1) : 1;
      let made = 0;
      let seconds = 0;
      const before = async (): Promise<void> => {
        for (let call = made; call < made + count; call++) await operation.before?.(held, call);
      };
      const run = async (): Promise<void> => {
        const start = held.cpuSeconds();
        for (const end = made + count; made < end; made++) await operation.run(held, made);
        seconds = held.cpuSeconds() - start;
      };
      for (let round = 0; isRepeated && round < 2; round++) await before().then(run);
      return {
        before,
        run,
        figure: () => (seconds * 1_000) / count,
        close: () => held[Symbol.asyncDispose](),
      };
    },
  };
}
