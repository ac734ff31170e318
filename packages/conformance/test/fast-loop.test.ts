/** The order of requirements, stopping early, and repeating failures. */

import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { BackendPlugin } from "@engenho/sdk";
import { describe, expect, onTestFinished, test } from "vitest";
import { renderReport } from "../src/report/formats.ts";
import { verdictOf } from "../src/report/wording.ts";
import { requirements } from "../src/requirements/index.ts";
import { inProcessExecutor } from "../src/run/executor.ts";
import { runSuite, runSuiteOn } from "../src/run/run-suite.ts";
import { schedule } from "../src/run/schedule.ts";
import type { Context } from "../src/stores/context.ts";
import { resolveSettings } from "../src/stores/check-settings.ts";
import { pluginSubject } from "../src/subject/plugin-subject.ts";
import { isConformant, type Report } from "../src/verdict/report.ts";
import { fakeBackend, fakeSubject, requirement, runAll } from "./support/fake-backend.ts";
import { runCommand } from "./support/run-command.ts";

const pass = (): void => {};
const fail = (): never => {
  throw new Error("wrong");
};
const hang = (): Promise<never> => new Promise(() => {});

describe("the schedule", () => {
  test("keeps the largest restore away from the largest writes", async () => {
    const steps: string[] = [];
    const check = async (): Promise<void> => {
      steps.push("start");
      await sleep(50);
      steps.push("end");
    };
    const large = requirements.filter(({ id }) => id === "CORE-125" || id === "CORE-126");
    await runAll(
      large.map((each) => Object.assign({}, each, { check })),
      fakeSubject(),
    );
    expect(steps).toEqual(["start", "end", "start", "end"]);
  });

  test("runs every short requirement before any stress requirement", () => {
    const tasks = schedule(requirements.map((each) => ({ requirement: each })));
    const isStress = tasks
      .filter((task) => !task.requirement.runsAlone)
      .map((task) => task.requirement.isBroad === true);
    expect(isStress.indexOf(true)).toBe(isStress.lastIndexOf(false) + 1);
    expect(tasks).toHaveLength(requirements.length);
  });

  test.each([
    ["runs each scenario once", undefined, [0, 1, 2, 3], "passed"],
    ["drops the remaining scenarios after a failure", 1, [0, 1], "failed"],
  ])("with split scenarios, it %s", async (_, failing, expected, status) => {
    const ran: (number | undefined)[] = [];
    const check = Object.assign(
      async ({ part }: Context) => {
        ran.push(part);
        if (part === failing) fail();
      },
      { parts: 4 },
    );
    const executor = { ...inProcessExecutor(resolveSettings({}), 1), splitsScenarios: true };
    const suite = [requirement("T-1", pass, { check })];
    const report = await runSuiteOn(executor, [fakeSubject()], suite, { repeatFailures: false });
    expect(ran).toEqual(expected);
    expect(report.subjects[0]?.requirements).toMatchObject([{ status }]);
  });
});

describe("bail", () => {
  test("cancels running checks, starts no more, and cleans up every store", async () => {
    let open = 0;
    const subject = fakeSubject({
      open: async () => {
        open++;
        return fakeBackend();
      },
      cleanup: async () => void open--,
    });
    const suite = [requirement("T-1", hang), requirement("T-2", fail), requirement("T-3", pass)];
    const report = await runSuite([subject], suite, { bail: true, concurrency: 2 });
    expect(report.stopped).toBe("bail");
    expect(report.subjects[0]?.requirements).toMatchObject([
      { notRun: true },
      { status: "failed" },
      { notRun: true },
    ]);
    expect(open).toBe(0);
  });

  test("ignores known failures and SHOULDs", async () => {
    const suite = [
      requirement("T-1", fail),
      requirement("T-2", fail, { level: "SHOULD" }),
      requirement("T-3", pass),
    ];
    const subject = fakeSubject({ knownFailures: { "T-1": "known" } });
    const report = await runAll(suite, subject, { bail: true, concurrency: 1 });
    expect(report.requirements.at(-1)?.status).toBe("passed");
  });
});

test("an interrupted run cleans up a store that was still opening, and is not conformant", async () => {
  const stop = new AbortController();
  const stores = new Set<string>();
  let opens = 0;
  const subject = fakeSubject({
    open: async ({ directory }) => {
      // The first call only reads the capabilities.
      if (++opens === 2) stop.abort();
      await sleep(20);
      stores.add(directory);
      return fakeBackend();
    },
    cleanup: async ({ directory }) => void stores.delete(directory),
  });
  const report = await runSuite([subject], [requirement("T-1", hang)], { signal: stop.signal });
  await sleep(40);
  expect([...stores]).toEqual([]);
  expect(isConformant(report)).toBe(false);
  expect(verdictOf(report).words).toBe("Interrupted");
});

test("every report names what --skip left out", async () => {
  const suite = [requirement("T-1", pass), requirement("T-2", fail)];
  const report = await runSuite([fakeSubject()], suite, { skip: ["T-2"] });
  expect(report.selection.skipped).toEqual(["T-2"]);
  expect(verdictOf(report).words).toBe("Conformant in what was selected");
  for (const format of ["html", "markdown", "junit"] as const) {
    expect(Object.values(renderReport(report, format)).join()).toContain("--skip left out T-2");
  }
});

test("--failed repeats the failures with their seed, until they pass", async () => {
  const directory = mkdtempSync(join(tmpdir(), "failed-test-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const run = (broken: string, ...args: string[]) =>
    runCommand(["test/fixtures/broken-by-environment.ts", "--report", directory, ...args], {
      BROKEN: broken,
      XDG_CACHE_HOME: directory,
    });
  const read = (): Report =>
    JSON.parse(readFileSync(join(directory, "conformance.json"), "utf8")) as Report;

  expect((await run("yes", "--filter", "/^CORE-0(03|60|61)$/", "--seed", "9")).status).toBe(1);
  const failed = read().subjects[0]?.requirements.filter(({ status }) => status === "failed");
  expect(failed?.length).toBeLessThan(3);

  expect((await run("", "--failed")).status).toBe(0);
  expect(read().seed).toBe(9);
  expect(read().requirements.map(({ id }) => id)).toEqual(failed?.map(({ id }) => id));

  const { status, stderr } = await run("", "--failed");
  expect(stderr).toContain("no failures are recorded");
  expect(status).toBe(2);
});

test.each([
  [undefined, 16],
  [6, 3],
])(
  "with the option %s, a plugin with 64 handles gets %i checks at once",
  async (maxHandles, most) => {
    const plugin: BackendPlugin = {
      version: 1,
      parse: (key) => ({ key, open: async () => fakeBackend() }),
      testing: {
        scratch: (address, name) => address + name,
        destroy: async () => {},
        maxHandles: 64,
      },
    };
    const isFull = Promise.withResolvers<void>();
    const counts: number[] = [];
    let running = 0;
    const check = async (): Promise<void> => {
      counts.push(++running);
      if (running === most) setTimeout(isFull.resolve, 50);
      await isFull.promise;
      running--;
    };
    const suite = Array.from({ length: 20 }, (_, index) => requirement(`T-${index}`, check));
    await runAll(suite, await pluginSubject(plugin, "fake:"), { maxHandles });
    expect(Math.max(...counts)).toBe(most);
  },
);
