/** Tests run from source, one project per package; reports/vitest.json holds the run's own counts. */

import { availableParallelism } from "node:os";
import { type TestProjectInlineConfiguration, defineConfig } from "vitest/config";
import { leftToCi } from "./tools/tests/left-to-ci.ts";
import { PackagingFirst } from "./tools/tests/packaging-first.ts";
import { SlowestFiles } from "./tools/tests/slowest-files.ts";

type ProjectOptions = NonNullable<TestProjectInlineConfiguration["test"]>;

/** What random choices depend on: the same ones each time, but for `npm run soak`, which looks for new ones. */
const seed =
  process.env["SEED"] ??
  (process.env["SOAK"] === "true" ? `${Math.floor(Math.random() * 2 ** 31)}` : "1");

const setupFiles = [`${import.meta.dirname}/tools/tests/seed-properties.ts`];

/** For the processes that tests start. */
const env = {
  // They run from source too.
  NODE_OPTIONS: "--conditions=@engenho/source",
  SEED: seed,
  // etcd and kube-apiserver begin with small heaps, which Go would collect all the time.
  GOGC: "300",
  // The workers fill every core, so that further threads of Go's would only wake each other.
  GOMAXPROCS: "1",
  // Memory that malloc gives back has to be faulted in again, which is slow in a virtual machine.
  MALLOC_TRIM_THRESHOLD_: `${2 ** 28}`,
  MALLOC_MMAP_THRESHOLD_: `${2 ** 25}`,
};

/** Where etcd is not what is tested, and no power is lost, it need not wait for the disk. */
const unsynced = { ...env, ETCD_UNSAFE_NO_FSYNC: "true" };

/** Node loads the packages' sources itself: in vite's module runner each use of an import is a getter's call. */
const native = { deps: { external: [/\/packages\/[^/]+\/src\/(?!vitest\/)/] } };

/** For projects with `vi.mock`, which reaches only what vite loads. */
const mockable = { server: {} };

/** For tests of whole programs, which have no progress to show: only one that hangs gets this far. */
const hangsMs = 600_000;

const projects: readonly TestProjectInlineConfiguration[] = [
  // Loading the SDK takes longer than most of its files, so they share processes: a test undoes what it changes in one.
  project("packages/sdk", { ...mockable, setupFiles, isolate: false }),
  // Whole suites, several of them in some tests: in a shared process the suite's code is compiled once.
  project("packages/conformance", { testTimeout: hangsMs, isolate: false }),
  ...sharingProcesses("packages/backend-fs", {
    // They replace modules, or timers before a module is loaded.
    isolated: ["command", "external-writes", "fake-timers", "many", "replaced-lock", "threads"],
    ofIsolated: mockable,
  }),
  // Its servers are real, and no test is about how soon they answer.
  ...sharingProcesses("packages/backend-raft", {
    // A cluster that ends with its process, and a warning that comes once in each.
    isolated: ["conformance", "other-etcds"],
    testTimeout: 240_000,
    hookTimeout: 240_000,
    expect: { poll: { timeout: 200_000 } },
  }),
  // Real servers and many runs of kubectl.
  project("packages/kube-face", { env: unsynced, hookTimeout: 240_000, isolate: false }),
  // A real etcd is among what is mixed.
  project("packages/faces", { env: unsynced, hookTimeout: 240_000 }),
  // A real systemd, shared by the stores of each file.
  project("packages/backend-systemd", {
    setupFiles,
    testTimeout: 240_000,
    hookTimeout: 240_000,
    expect: { poll: { timeout: 60_000 } },
  }),
  project("packages/cli", { isolate: false }),
  project("packages/backend-kube", {
    env: unsynced,
    hookTimeout: 1_200_000,
    expect: { poll: { timeout: 60_000 } },
  }),
  project("packages/backend-nomad", { setupFiles }),
  project("packages/testbed", { hookTimeout: 1_200_000 }),
  project("examples/custom-backend"),
  project("examples/plain-backend"),
  project("examples/opentelemetry"),
  project("examples/raft-cluster"),
  project("examples/systemd-host"),
  project("bench", { testTimeout: hangsMs }),
  project("tests/house", { isolate: false }),
  project("tests/docs", { testTimeout: hangsMs }),
  project("tests/released", { include: ["*.test.ts"] }),
  project("tests/packaging", {
    globalSetup: `${import.meta.dirname}/tests/packaging/pack-packages.ts`,
    testTimeout: hangsMs,
  }),
];

export default defineConfig({
  test: {
    projects: [...projects],
    // vitest would leave one core to itself; but much of this waits for disks, servers and timers.
    maxWorkers: Math.max(4, availableParallelism() - 1),
    sequence: { sequencer: PackagingFirst },
    reporters: ["default", "json", new SlowestFiles()],
    outputFile: { json: "reports/vitest.json" },
  },
});

/** Loading the packages takes longer than most files, so they share processes, but for those that are named. */
function sharingProcesses(
  root: string,
  {
    isolated,
    ofIsolated,
    ...options
  }: ProjectOptions & {
    readonly isolated: readonly string[];
    readonly ofIsolated?: ProjectOptions;
  },
): readonly TestProjectInlineConfiguration[] {
  const files = isolated.map((name) => `test/${name}.test.ts`);
  const resetting = [...setupFiles, `${import.meta.dirname}/tools/tests/reset-stubs.ts`];
  return [
    project(root, { ...options, isolate: false, setupFiles: resetting, exclude: files }),
    project(root, {
      ...options,
      ...ofIsolated,
      name: `${root}, isolated`,
      setupFiles,
      include: files,
    }),
  ];
}

function project(root: string, options: ProjectOptions = {}): TestProjectInlineConfiguration {
  // The source condition, and those that Node has: vite's "module" leads to files for bundlers only.
  const conditions = ["@engenho/source", "node", "development|production"];
  return {
    root,
    resolve: { conditions },
    ssr: { resolve: { conditions } },
    test: {
      name: root,
      include: ["**/*.test.ts"],
      // No test is about how soon it ends: thousands of synced files take half a minute on a busy disk.
      testTimeout: 120_000,
      // Hooks do the same kind of work as their tests.
      hookTimeout: options.testTimeout ?? 120_000,
      // What is waited for is another process as a rule, on a machine that has others to do.
      expect: { poll: { timeout: 10_000 } },
      env,
      server: native,
      // The workers fill every core, so that a collector's further threads would only wait for each other.
      execArgv: ["--single-threaded-gc", "--min-semi-space-size=32"],
      ...options,
      exclude: ["**/node_modules/**", "**/dist/**", ...leftToCi(root), ...(options.exclude ?? [])],
    },
  };
}
