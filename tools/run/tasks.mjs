/** The tasks as data: each is a list of stages, and the steps of one stage may run at once. */

import { spawnSync } from "node:child_process";
import { tmpdir } from "node:os";
import { isAtLeast } from "./platform.mjs";
import { testEnvironment } from "./test-environment.mjs";

/**
 * One command.
 * @typedef {object} Step
 * @property {string} name The name that is printed.
 * @property {readonly string[]} command Found on PATH, node_modules/.bin first.
 * @property {Readonly<Record<string, string | undefined>>} [environment] Environment variables to
 *   set, or with `undefined` to remove.
 * @property {boolean} [live] Shows its output while it runs; others show theirs only if they fail.
 * @property {boolean} [hasLastWord] Prints its own result, so no summary line follows a success.
 * @property {string} [announce] Printed before a slow step.
 */

/** @typedef {readonly (readonly Step[])[]} Stages */

/** The suite refuses a bare path if a file such as package.json happens to lie there. */
const temporaryAddress = `dir:${tmpdir().replaceAll(/[%?]/g, encodeURIComponent)}`;

const SUBJECTS = [
  "packages/conformance/subjects/in-memory.ts",
  // The subject simulates power losses. Windows does not promise to survive one.
  process.platform === "win32" ? temporaryAddress : "packages/backend-fs/conformance.ts",
];

/** The oldest Node that the published packages support. */
const OLDEST_FOR_USERS = "22.19";

/** Node 22 cannot parse the `await using` in the command's sources, so tsx compiles them for it. */
const compiler =
  isAtLeast(process.version, OLDEST_FOR_USERS) && !isAtLeast(process.version, "24.0")
    ? ["--import", "tsx"]
    : [];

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

/** @type {Step} */
const types = { name: "types", command: ["tsc", "-b"], environment: lessCollecting };

/**
 * @param {readonly string[]} passedArguments
 * @returns {Step}
 */
function lint(passedArguments) {
  return {
    name: "lint",
    command: ["oxlint", "--deny-warnings", "--no-error-on-unmatched-pattern", ...passedArguments],
    environment: lessCollecting,
  };
}

/**
 * The static checks, slowest first.
 * @param {readonly string[]} paths Limits the two slow checks, lint and doc comments, to these
 *   paths. Empty: no limit.
 * @returns {readonly Step[]}
 */
function checks(paths = []) {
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

/** @type {Step} */
const build = { name: "build", command: ["node", "tools/build.ts"], environment: lessCollecting };

/**
 * Runs the benchmarks. --expose-gc lets each case start without garbage.
 * @param {readonly string[]} passedArguments
 * @returns {Step}
 */
function bench(passedArguments) {
  const options = ["--expose-gc", "--conditions=@engenho/source"];
  const command = ["node", ...options, "bench/src/main.ts", ...passedArguments];
  return { name: "bench", command, live: true };
}

/**
 * Runs vitest under Linux's batch scheduling policy where that is allowed. A process that wakes up
 * then does not preempt the running one, which saves about 5% of CPU time.
 * @returns {readonly string[]}
 */
function vitest() {
  const policy = ["--batch", "0"];
  const isAllowed = spawnSync("chrt", [...policy, "true"]).status === 0;
  return [...(isAllowed ? ["chrt", ...policy] : []), "vitest", "run"];
}

/** Finds or builds the servers of the tests. @type {Step} */
const servers = { name: "servers", command: ["node", TESTBED, "prepare"], live: true };

/**
 * @param {string} name
 * @param {readonly string[]} args
 * @returns {Step}
 */
function suite(name, args) {
  const bin = "packages/conformance/src/cli/bin.ts";
  const environment = testEnvironment(process.env, { installs: false });
  return { name, command: ["node", "--conditions=@engenho/source", bin, ...args], environment };
}

/**
 * @param {readonly string[]} passedArguments
 * @returns {Step}
 */
function testFiles(passedArguments) {
  return { name: "tests", command: [...vitest(), ...passedArguments], live: true };
}

/**
 * What runs with only Node, as an ordinary user.
 * @returns {Stages}
 */
function quickTests() {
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
 * @param {"true" | undefined} value
 * @param {Stages} stages
 * @returns {Stages}
 */
function withCi(value, stages) {
  return stages.map((steps) =>
    steps.map((step) => ({ ...step, environment: { ...step.environment, CI: value } })),
  );
}

/**
 * @param {readonly string[]} passedArguments `--all`, `--previous`, and arguments for vitest.
 * @returns {Stages}
 */
function tests(passedArguments) {
  if (passedArguments.length === 0) return withCi(undefined, quickTests());
  if (!passedArguments.includes("--all")) return selectedTests(passedArguments);
  const selection = passedArguments.filter((argument) => argument !== "--all");
  if (selection.length > 0) return withCi("true", selectedTests(selection));
  const all = isLinux ? [...selectedTests([]), [onPreviousNode([])]] : [[build], ...quickTests()];
  return withCi("true", [checks(), ...all]);
}

/**
 * @param {readonly string[]} passedArguments `--previous`, and arguments for vitest. Those select
 *   from all tests.
 * @returns {Stages}
 */
function selectedTests(passedArguments) {
  // Coverage counts only the sources.
  const environment = { BUILT: String(!passedArguments.includes("--coverage")) };
  const files = passedArguments.includes("--previous")
    ? onPreviousNode(passedArguments.filter((argument) => argument !== "--previous"))
    : { ...testFiles(passedArguments), environment };
  return [[build], isLinux ? [servers] : [], [files]];
}

/**
 * @param {readonly string[]} selection For vitest. Empty: the quick files, and those of
 *   tools/tests/patch-files.ts.
 * @returns {Step}
 */
function onPreviousNode(selection) {
  const reports = [
    "--reporter=minimal",
    "--reporter=json",
    "--outputFile.json=reports/vitest-previous.json",
  ];
  return {
    name: "tests on the previous Node",
    command: ["node", "tools/tests/on-previous-node.ts", ...reports, ...selection],
    environment: { BUILT: "true", QUICK: selection.length === 0 ? "with-patches" : undefined },
    live: true,
  };
}

/**
 * Runs a program of the workspace from source. The program prints its own result.
 * @param {string} name
 * @param {string} file
 * @returns {(passedArguments: readonly string[]) => Step}
 */
function program(name, file) {
  return (passedArguments) => ({
    name,
    command: ["node", ...compiler, "--conditions=@engenho/source", file, ...passedArguments],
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

/** @type {Readonly<Record<string, (passedArguments: readonly string[]) => Stages>>} */
export const tasks = {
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

/**
 * What a task needs before it starts.
 * @typedef {object} Needs
 * @property {string} node The oldest Node that runs it. An older one is replaced with Node 26.
 * @property {boolean} tools Whether it needs the development tools.
 */

/**
 * @param {string} task
 * @returns {Needs}
 */
export function needsOf(task) {
  if (task === "start" || task === "engenho") return { node: OLDEST_FOR_USERS, tools: false };
  return { node: task === "pack" || task === "build" ? OLDEST_FOR_USERS : "26.0", tools: true };
}
