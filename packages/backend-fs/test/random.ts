/** Reproducible random choices for tests. */

/** The seed of this run. Tests print it when they fail. */
export function givenSeed(): number {
  return Number(process.env["SEED"]);
}

/** A small generator of integers below a limit (mulberry32). */
export function numbers(seed: number): (below: number) => number {
  let state = seed;
  return (below) => {
    state = (state + 0x6d2b79f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) % below;
  };
}
