/** The tasks as data: each is a list of stages, and the steps of one stage may run at once. */

import { spawnSync } from "node:child_process";
import { tmpdir } from "node:os";
import { testEnvironment } from "./test-environment.ts";

/** One command. */
export interface Step {
  /** The name that is printed. */
  readonly name: string;
  /** Found on PATH, node_modules/.bin first. */
  readonly command: readonly string[];
  /** Environment variables to set, or with `undefined` to remove. */
  readonly environment?: Readonly<Record<string, string | undefined>>;
  /** Shows its output while it runs; others show theirs only if they fail. */
  readonly live?: boolean;
  /** Prints its own result, so no summary line follows a success. */
  readonly hasLastWord?: boolean;
  /** Printed before a slow step. */
  readonly announce?: string;
}

export type Stages = readonly (readonly Step[])[];

/** The suite refuses a bare path if a file such as package.json happens to lie there. */
const temporaryAddress = `dir:${tmpdir().replaceAll(/[%?]/g, encodeURIComponent)}`;

const SUBJECTS = [
  "packages/conformance/subjects/in-memory.ts",
  // The subject simulates power losses. Windows does not promise to survive one.
  process.platform === "win32" ? temporaryAddress : "packages/backend-fs/conformance.ts",
];

/** The tests that need no real server, no root and no POSIX system. */
const PORTABLE_TESTS = [
  "packages/sdk/test/adapters/",
  "packages/sdk/test/backend/",
  "packages/sdk/test/codec/",
  "packages/sdk/test/contract/",
  "packages/sdk/test/reference/",
  "packages/backend-fs/test/layout",
  "tests/platforms/native",
];

const isLinux = process.platform === "linux";

const TESTBED = "packages/testbed/src/cli/main.ts";

const SPEC = ["node", "--conditions=@engenho/source", "tools/spec/main.ts"];

/**
 * The compiler and the type-aware linter are Go programs, which by default spend a sixth of their
 * time collecting garbage.
 */
const lessCollecting = { GOGC: "400" };

const types: Step = { name: "types", command: ["tsc", "-b"], environment: lessCollecting };

function lint(passedArguments: readonly string[]): Step {
  return {
    name: "lint",
    command: ["oxlint", "--deny-warnings", "--no-error-on-unmatched-pattern", ...passedArguments],
    environment: lessCollecting,
  };
}

/**
 * The static checks, slowest first.
 * @param paths Limits the two slow checks, lint and doc comments, to these
 *   paths. Empty: no limit.
 */
function checks(paths: readonly string[] = []): readonly Step[] {
  return [
    types,
    lint(paths),
    {
      name: "doc comments and links",
      command: ["node", "tools/docs/main.ts", "--check", ...paths],
    },
    { name: "unused files, exports and dependencies", command: ["knip", "--cache"] },
    { name: "repository rules", command: ["node", "tools/check/main.ts"] },
    { name: "generated lists of the specification", command: [...SPEC, "--check"] },
    { name: "shell scripts", command: ["node", "tools/check/shell-scripts.ts"] },
    { name: "format", command: ["oxfmt", "--check"] },
  ];
}

const build: Step = {
  name: "build",
  command: ["node", "tools/build.ts"],
  environment: lessCollecting,
};

/** Runs the benchmarks. --expose-gc lets each case start without garbage. */
function bench(passedArguments: readonly string[]): Step {
  const options = ["--expose-gc", "--conditions=@engenho/source"];
  const command = ["node", ...options, "bench/src/main.ts", ...passedArguments];
  return { name: "bench", command, live: true };
}

/**
 * Runs vitest under Linux's batch scheduling policy where that is allowed. A process that wakes up
 * then does not preempt the running one, which saves about 5% of CPU time.
 */
function vitest(): readonly string[] {
  const policy = ["--batch", "0"];
  const isAllowed = spawnSync("chrt", [...policy, "true"]).status === 0;
  return [...(isAllowed ? ["chrt", ...policy] : []), "vitest", "run"];
}

/** Finds or builds the servers of the tests. */
const servers: Step = { name: "servers", command: ["node", TESTBED, "prepare"], live: true };

function suite(name: string, args: readonly string[]): Step {
  const bin = "packages/conformance/src/cli/bin.ts";
  const environment = testEnvironment(process.env, { installs: false });
  return { name, command: ["node", "--conditions=@engenho/source", bin, ...args], environment };
}

function testFiles(passedArguments: readonly string[]): Step {
  return { name: "tests", command: [...vitest(), ...passedArguments], live: true };
}

/** What runs with only Node, as an ordinary user. */
function quickTests(): Stages {
  const interop = suite("snapshot interop between them", ["interop", ...SUBJECTS]);
  const conformance = {
    ...suite("quick conformance suite on memory and on a directory", [
      ...SUBJECTS,
      "--quick",
      "--workers",
      "auto",
    ]),
    announce: "Running the quick conformance suite",
  };
  // QUICK makes vitest.config.ts leave out the files of tools/tests/slow-files.ts.
  const files = testFiles(isLinux ? [] : PORTABLE_TESTS);
  return [
    [conformance],
    // Interop needs subject files, and Windows has none for the directory.
    process.platform === "win32" ? [] : [interop],
    [{ ...files, environment: { QUICK: "true" }, hasLastWord: true }],
  ];
}

/**
 * With `CI=true`, a test fails if it lacks a server or root. Every CI service sets that variable,
 * so it cannot say which tests the caller wants.
 */
function withCi(value: "true" | undefined, stages: Stages): Stages {
  return stages.map((steps) =>
    steps.map((step) => ({ ...step, environment: { ...step.environment, CI: value } })),
  );
}

/** @param passedArguments `--all`, and arguments for vitest. */
function tests(passedArguments: readonly string[]): Stages {
  if (passedArguments.length === 0) return withCi(undefined, quickTests());
  if (!passedArguments.includes("--all")) return selectedTests(passedArguments);
  const selection = passedArguments.filter((argument) => argument !== "--all");
  if (selection.length > 0) return withCi("true", selectedTests(selection));
  const all = isLinux ? selectedTests([]) : [[build], ...quickTests()];
  return withCi("true", [checks(), ...all]);
}

/** @param passedArguments For vitest. They select from all tests. */
function selectedTests(passedArguments: readonly string[]): Stages {
  // Coverage counts only the sources.
  const environment = { BUILT: String(!passedArguments.includes("--coverage")) };
  const files = { ...testFiles(passedArguments), environment };
  return [[build], isLinux ? [servers] : [], [files]];
}

/** Runs a program of the workspace from source. The program prints its own result. */
function program(name: string, file: string): (passedArguments: readonly string[]) => Step {
  return (passedArguments) => ({
    name,
    command: ["node", "--conditions=@engenho/source", file, ...passedArguments],
    live: true,
    hasLastWord: true,
  });
}

const mutants = program("mutants", "tools/mutants/main.ts");
const libraries = program("client libraries", "tools/libraries/main.ts");
const picture = program("pictures", "tools/picture/main.ts");
const record = program("recording", "tools/release/record/main.ts");
const fuzz = program("hostile inputs", "packages/sdk/test/hostile/cli/main.ts");
const faults = program("faults", "packages/backend-raft/test/faults/cli/main.ts");
const soak = program("soak", "tools/soak/main.ts");
const engenho = program("engenho", "packages/cli/src/bin.ts");

export const tasks: Readonly<Record<string, (passedArguments: readonly string[]) => Stages>> = {
  start: (passedArguments) => [
    [
      {
        name: "conformance",
        environment: { ENGENHO_WHOLE_RUN: "npm start -- --no-quick" },
        command: [
          "node",
          "--conditions=@engenho/source",
          "packages/conformance/src/cli/bin.ts",
          ...SUBJECTS,
          "--quick",
          // Each worker compiles the suite again, which takes as long as it saves in a quick run.
          ...(passedArguments.includes("--no-quick") ? ["--workers", "auto"] : []),
          "--report",
          "reports",
          ...passedArguments,
        ],
        live: true,
        hasLastWord: true,
      },
    ],
  ],
  check: (passedArguments) => [checks(passedArguments)],
  build: () => [[build]],
  typecheck: () => [[types]],
  lint: (passedArguments) => [[lint(passedArguments)]],
  format: (passedArguments) => [[{ name: "format", command: ["oxfmt", ...passedArguments] }]],
  "rust-vectors": () => [
    [
      {
        name: "vectors of the Rust implementation",
        command: ["node", "--conditions=@engenho/source", "tools/rust-vectors/main.ts"],
        live: true,
      },
    ],
  ],
  docs: () => [
    [{ name: "reference pages in reports/docs", command: ["node", "tools/docs/main.ts"] }],
  ],
  fuzz: (passedArguments) => [[fuzz(passedArguments)]],
  faults: (passedArguments) => [[faults(passedArguments)]],
  engenho: (passedArguments) => [[engenho(passedArguments)]],
  bench: (passedArguments) => [
    [build],
    [bench(passedArguments)],
    passedArguments.includes("--write")
      ? [{ name: "format", command: ["oxfmt", "bench/results.md", "docs/benchmarks.md"] }]
      : [],
  ],
  mutants: (passedArguments) => [[mutants(passedArguments)]],
  libraries: (passedArguments) => [[libraries(passedArguments)]],
  picture: () => [[picture([])]],
  pack: () => [[build], [{ name: "tarballs in packs/", command: ["node", "tools/pack.ts"] }]],
  record: () => [[build], [record([])]],
  release: (passedArguments) => [
    [build],
    [
      {
        name: "release",
        command: ["node", "tools/release/main.ts", ...passedArguments],
        live: true,
      },
    ],
  ],
  soak: (passedArguments) => [[build], [servers], [soak(passedArguments)]],
  spec: () => [[{ name: "lists of docs/specification.md", command: SPEC }]],
  testbed: (passedArguments) => [
    [{ name: "testbed", command: ["node", TESTBED, ...passedArguments], live: true }],
  ],
  // The `test` script of each package. A package may have several projects, named after it.
  "test-project": ([project, ...passedArguments]) => [
    [testFiles(["--project", `${project}*`, ...passedArguments])],
  ],
  coverage: (passedArguments) => tests([...passedArguments, "--coverage"]),
  test: tests,
};

/** Whether a task needs the development tools, and not only the runtime dependencies. */
export function needsTools(task: string): boolean {
  return task !== "start" && task !== "engenho";
}
