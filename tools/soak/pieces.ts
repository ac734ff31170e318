/** The pieces of the soak. The weekly workflow has a job for each. */

/** Shell commands by name. `$SEED` is the soak's seed. */
export type Pieces = Readonly<Record<string, string>>;

function shards(name: string, count: number, command: string): Pieces {
  const numbers = Array.from({ length: count }, (_, index) => index + 1);
  return Object.fromEntries(
    numbers.map((number) => [`${name}-${number}`, `${command} --shard=${number}/${count}`]),
  );
}

const libraries = 'npm run libraries -- --seed "$SEED"';

export const pieces: Pieces = {
  ...shards("tests", 12, "SOAK=true .ci/run"),
  ...shards("mutants", 3, "npm run mutants --"),
  "libraries-1": `${libraries} --filter better-sqlite3,classic-level,lmdb,ioredis,node-redis`,
  "libraries-2": `${libraries} --filter pg,postgres-js,mysql2`,
  "libraries-3": `${libraries} --filter minio`,
  fuzz: 'npm run fuzz -- --seed "$SEED"',
  faults: 'npm run faults -- raft --minutes 10 --seed "$SEED"',
};
