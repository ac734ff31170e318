/**
 * The test files that take longest in the soak. Shards take them in turn, so with twelve shards,
 * the first file of each group goes to the first shard.
 */
export const longFiles: readonly string[] = [
  "tests/packaging/runtimes.test.ts",
  "tests/packaging/released-programs.test.ts",
  "packages/backend-systemd/test/conformance.test.ts",
  "packages/backend-kube/test/conformance.test.ts",
  "packages/backend-nomad/test/conformance.test.ts",
  "examples/mysql/test/conformance.test.ts",
  "tests/packaging/pages.test.ts",
  "packages/backend-raft/test/conformance.test.ts",
  "packages/backend-postgres/test/conformance.test.ts",
  "bench/test/bench.test.ts",
  "examples/s3/test/conformance.test.ts",
  "tests/programs/examples.test.ts",

  "packages/backend-fs/test/power-loss.test.ts",
  "packages/backend-kube/test/faults.test.ts",
  "packages/backend-nomad/test/faults.test.ts",
  "packages/cli/test/damaged-manifest.test.ts",
  "packages/sdk/test/object-store/random.test.ts",
  "packages/backend-fs/test/conformance.test.ts",
  "examples/redis/test/conformance.test.ts",
  "packages/cli/test/mix/two-processes.test.ts",
  "tests/packaging/windows.test.ts",
  "tests/packaging/readme.test.ts",
  "packages/conformance/test/correct-backends.test.ts",
  "examples/etcd-log/test/conformance.test.ts",
];
