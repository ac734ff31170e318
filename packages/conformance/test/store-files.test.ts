/** The tests of a store's files: what they accept, and which files they touch. */

import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, onTestFinished, test, vi } from "vitest";
import { logFile } from "../mutants/subjects/log-file.ts";
import { requirements, type Subject } from "../src/index.ts";
import { selectRequirements } from "../src/run/select-requirements.ts";
import fragile from "./fixtures/killed/fragile-log.ts";
import { durableMemory } from "./support/durable-memory.ts";
import { runAll } from "./support/fake-backend.ts";

const both = selectRequirements(requirements, { filter: "DUR-026,DUR-027" });
const damage = both.slice(1);

async function resultsOf(suite: typeof both, subject: Subject, quick = true): Promise<string[]> {
  const report = await runAll(suite, subject, { quick, timeoutMs: 30_000, repeatFailures: false });
  return report.requirements.map(({ status, message }) => message ?? status);
}

afterEach(() => void vi.unstubAllEnvs());

test("the mutants' log passes without a bug, although it drops a torn end", async () => {
  const correct = logFile("none")(() => {});
  const all = selectRequirements(requirements, { filter: "DUR-026,DUR-027,DUR-028" });
  expect(await resultsOf(all, correct, false)).toEqual(["passed", "passed", "passed"]);
});

test.each(["crashes", "hangs", "moves it aside"])(
  "a store passes if it finds a damaged file and %s",
  async (reaction) => {
    vi.stubEnv("ON_DAMAGE", reaction);
    expect(await resultsOf(damage, fragile)).toEqual(["passed"]);
  },
);

test.runIf(process.platform === "linux")(
  "a child that hangs ends when the suite is killed",
  async () => {
    const directory = mkdtempSync(join(tmpdir(), "store-files-"));
    onTestFinished(() => rmSync(directory, { recursive: true }));
    const pidFile = join(directory, "pid");
    const args = [
      "../src/cli/bin.ts",
      "fixtures/killed/fragile-log.ts",
      "--quick",
      "--filter=DUR-027",
    ];
    const env = {
      ...process.env,
      ON_DAMAGE: "hangs",
      PID_FILE: pidFile,
      TMPDIR: directory,
      XDG_CACHE_HOME: directory,
    };
    const suite = spawn(process.execPath, ["--conditions=@engenho/source", ...args], {
      cwd: import.meta.dirname,
      env,
      stdio: "ignore",
    });
    onTestFinished(() => void suite.kill("SIGKILL"));
    await expect.poll(() => readFileSync(pidFile, "utf8"), { timeout: 60_000 }).toMatch(/\d/);
    suite.kill("SIGKILL");
    // A process that has ended has no such link, even before it is reaped.
    const link = `/proc/${readFileSync(pidFile, "utf8")}/exe`;
    await expect.poll(() => existsSync(link), { timeout: 30_000 }).toBe(false);
  },
);

test("a store fails if it refuses once, removes the file, and then opens empty", async () => {
  const [message] = await resultsOf(damage, fragile);
  expect(message).toMatch(/its second open had 0 of 12 resources and no error/);
});

test("a plugin's scratch stores are tested, and their neighbours are left alone", async () => {
  const directory = mkdtempSync(join(tmpdir(), "store-files-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, "shop"), "the user's store");
  vi.stubEnv("LOG_STORE", join(directory, "shop"));
  const { default: subject } = await import("./fixtures/killed/log-plugin.ts");
  expect(await resultsOf(both, subject)).toEqual([
    expect.stringMatching(/while the store opened, just after shop.<store>\S+ shrank/),
    "passed",
  ]);
  expect(readdirSync(directory)).toEqual(["shop"]);
  expect(readFileSync(join(directory, "shop"), "utf8")).toBe("the user's store");
});

test("they do not apply to a store that has files, but keeps its data elsewhere", async () => {
  const inner = durableMemory();
  const open: Subject["open"] = (context) => {
    writeFileSync(join(context.directory, "client.conf"), "settings");
    return inner.open(context);
  };
  const report = await runAll(both, { ...inner, open, module: import.meta.url });
  const reason = expect.stringContaining("data is not in files");
  expect(report.notApplicableReasons).toEqual({ "DUR-026": reason, "DUR-027": reason });
});

test.runIf(process.platform === "linux")(
  "a loss on a full disk shows the child's writes, and not the set-up",
  async () => {
    const subject = logFile("ignores-short-copy")(() => {});
    const options = { ids: ["DUR-028"], quick: true, timeoutMs: 30_000, repeatFailures: false };
    const [result] = (await runAll(requirements, subject, options)).requirements;
    expect(result?.message).toMatch(/its writes: apply kept-1 → rejected, apply kept-2/);
    expect(result?.calls).toBeUndefined();
  },
);
