/** The tasks as data: each is a list of stages, and the steps of one stage may run at once. */

import { spawnSync } from "node:child_process";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * One command.
 * @typedef {object} Step
 * @property {string} name What a person sees.
 * @property {readonly string[]} command Found on PATH, node_modules/.bin first.
 * @property {Readonly<Record<string, string>>} [environment] Variables beside those that there are.
 * @property {boolean} [live] Shows its output while it runs; others show theirs only if they fail.
 * @property {boolean} [hasLastWord] Where it passes, nothing is said after it.
 * @property {string} [announce] Said before a step that may take long.
 */

/** @typedef {readonly (readonly Step[])[]} Stages */

const SUBJECTS = [
  "packages/conformance/subjects/in-memory.ts",
  "packages/backend-fs/conformance.ts",
];

const isCi = process.env["CI"] === "true";

const TESTBED = "packages/testbed/src/cli/main.ts";

const SPEC = ["node", "--conditions=@engenho/source", "tools/spec/main.ts"];

/** The compiler and the linter's types are Go programs, which by default spend a sixth of their time collecting garbage. */
const lessCollecting = { GOGC: "400" };

/**
 * The static checks, slowest first.
 * @param {readonly string[]} paths Limits the two slow checks, lint and doc comments, to these paths. Empty: no limit.
 * @returns {readonly Step[]}
 */
function checks(paths = []) {
  return [
    { name: "types", command: ["tsc", "-b"], environment: lessCollecting },
    {
      name: "lint",
      command: ["oxlint", "--deny-warnings", "--no-error-on-unmatched-pattern", ...paths],
      environment: lessCollecting,
    },
    {
      name: "doc comments and links",
      command: ["node", "tools/docs/main.ts", "--check", ...paths],
    },
    { name: "unused files, exports and dependencies", command: ["knip", "--cache"] },
    { name: "house rules", command: ["node", "tools/check/main.ts"] },
    { name: "generated lists of the specification", command: [...SPEC, "--check"] },
    { name: "format", command: ["oxfmt", "--check"] },
  ];
}

/** @type {Step} */
const build = { name: "build", command: ["node", "tools/build.ts"], environment: lessCollecting };

/**
 * The figures beside their floors and peers; --expose-gc lets each run begin with no garbage.
 * @param {readonly string[]} passedArguments
 * @returns {Step}
 */
function bench(passedArguments) {
  const options = ["--expose-gc", "--conditions=@engenho/source"];
  const command = ["node", ...options, "bench/src/main.ts", ...passedArguments];
  return { name: "bench", command, live: true };
}

/**
 * Where Linux allows it, under its policy for batch work: a process that wakes does not interrupt the one that runs, so that
 * clients and servers do more in each turn. That saves about a twentieth of the processor time.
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
 * A program of the workspace, run from source, that says itself how it went.
 * @param {string} name
 * @param {string} file
 * @returns {(passedArguments: readonly string[]) => Step}
 */
function program(name, file) {
  return (passedArguments) => ({
    name,
    command: ["node", "--conditions=@engenho/source", file, ...passedArguments],
    live: true,
    hasLastWord: true,
  });
}

const mutants = program("mutants", "tools/mutants/main.ts");
const fuzz = program("hostile inputs", "packages/sdk/test/hostile/cli/main.ts");
const faults = program("faults", "packages/backend-raft/test/faults/cli/main.ts");
const engenho = program("engenho", "packages/cli/src/bin.ts");

/** As `pnpm publish` packs them, each under its name and version; private packages are of no use to anybody outside. */
function packAll() {
  const manifests = readdirSync("packages").map((name) =>
    JSON.parse(readFileSync(join("packages", name, "package.json"), "utf8")),
  );
  const published = manifests.filter((manifest) => manifest.private !== true);
  return [
    ...["pnpm", "--recursive", ...published.flatMap(({ name }) => ["--filter", name])],
    ...["pack", "--pack-destination", join(process.cwd(), "packs")],
  ];
}

/** @type {Readonly<Record<string, (passedArguments: readonly string[]) => Stages>>} */
export const tasks = {
  start: (passedArguments) => [
    [
      {
        name: "conformance",
        command: [
          "node",
          "--conditions=@engenho/source",
          "packages/conformance/src/cli/bin.ts",
          ...SUBJECTS,
          "--workers",
          "auto",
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
    [bench(passedArguments)],
    passedArguments.includes("--write")
      ? [{ name: "format", command: ["oxfmt", "docs/benchmarks.md"] }]
      : [],
  ],
  mutants: (passedArguments) => [[mutants(passedArguments)]],
  pack: () => [[build], [{ name: "tarballs in packs/", command: packAll() }]],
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
  // What takes hours for certainty: everything at full size, one after another.
  soak: () => [
    checks(),
    [build],
    [servers],
    [
      {
        name: "tests at full size",
        command: vitest(),
        environment: { CI: "true", SOAK: "true" },
        live: true,
      },
    ],
    [mutants([])],
    [fuzz([])],
    [faults(["raft", "--minutes", "10"])],
  ],
  spec: () => [
    [{ name: "lists of docs/specification.md", command: SPEC }],
    [{ name: "format", command: ["oxfmt", "packages/conformance/src/cli/explain"] }],
  ],
  testbed: (passedArguments) => [
    [{ name: "testbed", command: ["node", TESTBED, ...passedArguments], live: true }],
  ],
  test: (passedArguments) => [
    checks(),
    [build],
    [servers],
    [
      {
        name: "tests",
        command: [...vitest(), ...passedArguments],
        // Files that are asked for by name run, however long they take.
        environment: isCi || passedArguments.length > 0 ? {} : { QUICK: "true" },
        live: true,
      },
    ],
  ],
};

/**
 * Brings node_modules in line with the lockfile: with the pnpm in it, which takes a moment when
 * nothing changed, or the first time with one that npm fetches.
 * @returns {Step}
 */
export function install() {
  const pnpmInstall = ["pnpm", "install", "--frozen-lockfile"];
  if (existsSync("node_modules/.bin/pnpm")) return { name: "install", command: pnpmInstall };
  // A user's npm may be set to refuse what it would have to ask about, hence --yes.
  const fetchPnpm = ["npm", "exec", "--yes", `--package=pnpm@${pinnedPnpm()}`, "--"];
  return {
    name: "install",
    command: [...fetchPnpm, ...pnpmInstall],
    announce: "Installing for the first time",
  };
}

/** The version that the workspace's catalog names. */
function pinnedPnpm() {
  const pin = /^ {2}pnpm: (\S+)$/m.exec(readFileSync("pnpm-workspace.yaml", "utf8"));
  if (pin?.[1] === undefined) throw new Error("pnpm-workspace.yaml names no version of pnpm");
  return pin[1];
}
