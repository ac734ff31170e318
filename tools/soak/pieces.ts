/** The pieces of the soak. The weekly workflow has a job for each. */

/** Shell commands by name. `$SEED` is the soak's seed. */
export type Pieces = Readonly<Record<string, string>>;

function shards(name: string, count: number, command: string): Pieces {
  const numbers = Array.from({ length: count }, (_, index) => index + 1);
  return Object.fromEntries(
    numbers.map((number) => [`${name}-${number}`, `${command} --shard=${number}/${count}`]),
  );
}

export const pieces: Pieces = {
  ...shards("tests", 10, "SOAK=true .ci/run"),
  ...shards("mutants", 3, "npm run mutants --"),
  libraries: 'npm run libraries -- --seed "$SEED"',
  fuzz: 'npm run fuzz -- --seed "$SEED"',
  faults: 'npm run faults -- raft --minutes 10 --seed "$SEED"',
};
