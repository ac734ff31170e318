/**
 * The suite's CPU time for each store call, beside that of abstract-level's suite. Each counts its
 * calls in an extra run, so that counting costs the measured runs nothing.
 */

import { execFile } from "node:child_process";
import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import type { BenchCase, Contestant, Trial } from "../../src/bench-case.ts";
import { authorsProject, command, quickRun, repository } from "./authors-project.ts";

const run = promisify(execFile);

/** Installed apart from the workspace, because tape brings over a hundred packages. */
const levelPackages = [
  "abstract-level@3.1.1",
  "memory-level@3.1.0",
  "is-buffer@2.0.5",
  "tape@5.12.0",
];

/** Linux reports CPU time in hundredths of a second. */
const ticksPerSecond = 100;

/** The CPU time of all processes that this one has waited for, with their own children. */
function childrensSeconds(): number {
  const stat = readFileSync("/proc/self/stat", "utf8");
  const [userTicks, systemTicks] = stat
    .slice(stat.lastIndexOf(")") + 2)
    .split(" ")
    .slice(13);
  return (Number(userTicks) + Number(systemTicks)) / ticksPerSecond;
}

interface NodeArguments {
  readonly measured: readonly string[];
  /** Those of a run that does the same, and ends by printing `calls N` to stderr. */
  readonly counting: readonly string[];
}

async function trialIn(
  project: ReturnType<typeof mkdtempDisposableSync>,
  { measured, counting }: NodeArguments,
): Promise<Trial> {
  const options = { cwd: project.path, maxBuffer: Infinity };
  const { stderr } = await run(process.execPath, counting, options);
  const calls = Number(/^calls (\d+)$/m.exec(stderr)?.[1]);
  if (!(calls > 0)) throw new Error(`no store call was counted:\n${stderr}`);
  let seconds = 0;
  return {
    async run() {
      const before = childrensSeconds();
      await run(process.execPath, measured, options);
      seconds = childrensSeconds() - before;
    },
    figure: () => (seconds / calls) * 1e6,
    close: () => project.remove(),
  };
}

const quickRunOnMap: Contestant = {
  name: "a quick run on the README's Map",
  open(_, size) {
    const source = join(repository, "packages/conformance/src");
    const counter = pathToFileURL(join(source, "stores/timing/last-call.ts"));
    const report = `import { callsMade } from "${counter.href}";
      process.on("exit", () => console.error("calls " + callsMade()));`;
    // The bundle does not export the counter.
    const fromSource = [
      "--conditions=@engenho/source",
      `--import=data:text/javascript,${encodeURIComponent(report)}`,
      join(source, "cli/bin.ts"),
    ];
    const args = ["./my-backend.ts", ...quickRun(size)];
    return trialIn(authorsProject("README.md"), {
      measured: [command, ...args],
      counting: [...fromSource, ...args],
    });
  },
};

const levelSuite: Contestant = {
  name: "abstract-level's suite on memory-level",
  note: "counts the calls of databases and of chained batches",
  async open() {
    const project = mkdtempDisposableSync(join(tmpdir(), "engenho-bench-"));
    const flags = ["--ignore-scripts", "--no-audit", "--no-fund", "--prefer-offline"];
    await run("npm", ["install", "--prefix", project.path, ...flags, ...levelPackages]);
    const script = join(import.meta.dirname, "level-suite.mjs");
    return await trialIn(project, { measured: [script], counting: [script, "--count"] });
  },
};

export const cpuPerCall: BenchCase = {
  name: "CPU time for each store call",
  measures: "seconds",
  unit: "µs",
  operations: { full: 1, small: 1, tiny: 1 },
  subject: quickRunOnMap,
  floor: levelSuite,
  bar: { atMost: 1 },
};
