/** `conformance bench`, as a process of its own. No test depends on how long anything takes. */

import type { ChildProcess } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { BenchReport } from "../src/bench/bench-report.ts";
import { measureNames } from "../src/bench/measures.ts";
import { type CommandRun, runCommand, runHere } from "./support/run-command.ts";

function temporaryDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "bench-test-"));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

interface Bench {
  readonly stores: string;
  readonly run: (
    options?: readonly string[],
    onStart?: (child: ChildProcess) => void,
  ) => Promise<CommandRun>;
  readonly report: () => BenchReport;
}

function benchOf(query: string): Bench {
  const [stores, own] = [temporaryDirectory(), temporaryDirectory()];
  const args = [
    "bench",
    `rows://me:hunter2hunter2@localhost${stores}?${query}`,
    "--backend=rows=./test/fixtures/bench-plugin.ts",
    `--report=${own}`,
  ];
  return {
    stores,
    run: (options = ["--resources=30", "--no-baseline"], onStart) =>
      runCommand([...args, ...options], { XDG_CACHE_HOME: own }, onStart),
    report: () => JSON.parse(readFileSync(join(own, "bench.json"), "utf8")) as BenchReport,
  };
}

test("measures everything at two sizes beside a journaled directory, and leaves nothing", async () => {
  const { stores, run, report } = benchOf("");
  const { status, stdout, stderr } = await run(["--resources=30"]);
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  expect(stdout).toContain("measuring 3 resources in rows://");
  expect(stdout).toMatch(/resources +3 +30 +journaled directory, 30\n/);
  expect(stdout + JSON.stringify(report())).not.toContain("hunter2");
  const { subjects } = report();
  expect(subjects.map(({ isBaseline }) => isBaseline)).toEqual([false, true]);
  for (const { sizes } of subjects) {
    expect(sizes.map(({ resources }) => resources)).toEqual([3, 30]);
    for (const { figures } of sizes)
      expect(Object.keys(figures).toSorted()).toEqual(measureNames.toSorted());
  }
  expect(readdirSync(stores)).toEqual([]);
});

test("a store that keeps nothing has no figure for open", async () => {
  const args = ["bench", "memory:", "--resources=10", "--no-baseline"];
  const { status, stdout } = await runCommand(args, { XDG_CACHE_HOME: temporaryDirectory() });
  expect(status).toBe(0);
  expect(stdout).toMatch(/^ +open +- +-$/m);
});

test("marks memory that grows with the square of the store, and still succeeds", async () => {
  const { run, report } = benchOf("bug=quadratic");
  const { status, stdout } = await run(["--resources=200", "--no-baseline"]);
  expect(status).toBe(0);
  expect(stdout).toContain("measured again");
  expect(stdout).toMatch(/^! memory, JavaScript: the cost grows \d+ times from 20 to 200/m);
  expect(report().subjects[0]?.growth).toContainEqual(expect.objectContaining({ measure: "heap" }));
});

test.for<[string, RegExp]>([
  ["drops-creates", /after a reopen, 1 of 3 resources are missing, such as ConfigMap default\//],
  ["drops-updates", /after a reopen, 3 of 3 resources lack their last acknowledged write/],
  ["drops-restores", /after a restore of its snapshot, 3 of 3 resources are missing/],
  ["throws", /creates.*cannot reach rows:.*\(thrown at .*bench-plugin\.ts:\d+:\d+\)/],
  ["exits", /creates, 64 writers: the process ended \(0\)/],
])("a backend that %s fails without figures", async ([bug, problem]) => {
  const { stores, run, report } = benchOf(`bug=${bug}`);
  const { status, stdout } = await run();
  expect(status).toBe(1);
  expect(stdout).toMatch(problem);
  expect(stdout).not.toContain("hunter2");
  expect(report().subjects).toMatchObject([
    { sizes: [], problems: [expect.stringMatching(problem)] },
  ]);
  expect(readdirSync(stores)).toEqual([]);
});

test("a backend that hangs fails", async () => {
  const { stores, run } = benchOf("bug=hangs");
  const { status, stdout } = await run(["--no-baseline", "--timeout=5"]);
  expect(status).toBe(1);
  expect(stdout).toContain("no progress for 5 s");
  expect(readdirSync(stores)).toEqual(["hanging"]);
});

test("a quota that is too small stops it before the first measurement", async () => {
  const { status, stdout, stderr } = await benchOf("bug=small").run(["--resources=5000"]);
  expect(status).toBe(2);
  expect(stderr).toContain("the quota is 10 MB; a lower --resources needs less room");
  expect(stdout).not.toContain("measuring");
});

test("a server that fills up meanwhile stops it", async () => {
  const { stores, run } = benchOf("bug=hangs&fills");
  const { status, stderr } = await run();
  expect(status).toBe(2);
  expect(stderr).toMatch(/it is full\n/);
  expect(readdirSync(stores)).toEqual(["hanging"]);
});

async function interrupted({ stores, run }: Bench, signal: NodeJS.Signals): Promise<CommandRun> {
  const started = Promise.withResolvers<ChildProcess>();
  const running = run(undefined, started.resolve);
  await expect.poll(() => existsSync(join(stores, "hanging")), { timeout: 60_000 }).toBe(true);
  (await started.promise).kill(signal);
  return await running;
}

test("Ctrl-C removes the stores", async () => {
  const bench = benchOf("bug=hangs");
  expect((await interrupted(bench, "SIGINT")).status).toBe(130);
  expect(readdirSync(bench.stores)).toEqual(["hanging"]);
});

test("the next run removes the stores of one that was killed", async () => {
  const bench = benchOf("bug=hangs&fills");
  await interrupted(bench, "SIGKILL");
  expect(readdirSync(bench.stores)).toHaveLength(2);
  expect((await bench.run()).stdout).toContain("leftover test store");
  expect(readdirSync(bench.stores)).toEqual(["hanging"]);
});

test.for<[string[], string]>([
  [[], "no address given"],
  [["memory:", "--resources=9"], "--resources must be from 10 to 1000000"],
  [["memory:", "--resources=1000001"], "--resources must be from 10 to 1000000"],
  [["memory:", "--resources=1e3"], "--resources 1e3 is not an integer"],
])("refuses %j", async ([args, message]) => {
  const { status, stderr } = await runHere(["bench", ...args]);
  expect(status).toBe(2);
  expect(stderr).toContain(message);
});
