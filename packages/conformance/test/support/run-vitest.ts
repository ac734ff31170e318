/** Runs vitest on a fixture, as a process of its own. */

import { type ChildProcess, execFile } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

/** What the tests read of one test in vitest's JSON report. */
export interface TestResult {
  readonly ancestorTitles: readonly string[];
  readonly title: string;
  readonly status: string;
  readonly failureMessages: readonly string[];
}

interface VitestRun {
  readonly status: number | null;
  readonly output: string;
  readonly results: readonly TestResult[];
}

interface VitestReport {
  readonly testResults: readonly { readonly assertionResults: readonly TestResult[] }[];
}

const packageDirectory = fileURLToPath(new URL("../..", import.meta.url));
const vitest = join(
  dirname(fileURLToPath(import.meta.resolve("vitest/package.json"))),
  "vitest.mjs",
);

/** @param args The name of a file in ../fixtures/vitest-entry, and other arguments. */
export async function runVitest(
  args: readonly string[],
  environment: Readonly<Record<string, string>> = {},
  onStart: (child: ChildProcess) => void = () => {},
): Promise<VitestRun> {
  const directory = mkdtempSync(join(tmpdir(), "vitest-entry-"));
  const path = join(directory, "report.json");
  const config = ["--config", "test/fixtures/vitest-entry/vitest.config.ts"];
  const reporters = ["--reporter=verbose", "--reporter=json", `--outputFile.json=${path}`];
  const env = { ...process.env, CI: "", NO_COLOR: "1", ...environment };
  const ended = Promise.withResolvers<string>();
  const child = execFile(
    process.execPath,
    [vitest, "run", ...args, ...config, ...reporters],
    { env, cwd: packageDirectory },
    (_error, stdout, stderr) => ended.resolve(stdout + stderr),
  );
  onStart(child);
  const output = await ended.promise;
  const text = existsSync(path) ? readFileSync(path, "utf8") : '{ "testResults": [] }';
  rmSync(directory, { recursive: true });
  const { testResults } = JSON.parse(text) as VitestReport;
  const results = testResults.flatMap(({ assertionResults }) => assertionResults);
  return { status: child.exitCode, output, results };
}
