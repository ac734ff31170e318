/** What a run says about mistakes that show after a fault, and about what it has not tested. */

import { setImmediate as nextTurn } from "node:timers/promises";
import { BackendError, createBackend, type Written } from "@engenho/sdk";
import { expect, test, vi } from "vitest";
import { followedMemory } from "../mutants/subjects/followed-memory.ts";
import { driverOf, type Handle } from "../mutants/subjects/remote/driver.ts";
import { remoteSubject } from "../mutants/subjects/remote/subject.ts";
import { applyNamed } from "../src/checks/fixtures/apply-manifests.ts";
import { createPaint } from "../src/cli/paint.ts";
import { parseArguments } from "../src/cli/parse-arguments.ts";
import { summaryLines } from "../src/cli/summary.ts";
import { requirements, runSuite, type Subject } from "../src/index.ts";
import type { RunOptions } from "../src/run/run-options.ts";
import { hitLimit } from "../src/stores/timing/result-timeout.ts";
import { judgeRun } from "../src/verdict/verdict.ts";
import { requirement } from "./support/fake-backend.ts";
import { durable, onObjects } from "./support/mistakes.ts";
import { runHere } from "./support/run-command.ts";

async function run(subject: Subject, options: RunOptions, suite = requirements) {
  const settings = { quick: true, repeatFailures: false, measureSlowness: () => undefined };
  const report = await runSuite([subject], suite, { ...settings, ...options });
  const lines = summaryLines(report, { paint: createPaint(false), reportPath: undefined });
  const text = lines.map((line) => line.trim()).join("\n");
  return { status: judgeRun(report).exitStatus, text };
}

test.concurrent("a slow machine does not excuse an event that later ones have overtaken", async () => {
  const subject = remoteSubject({ feedTimeoutMs: 2_000 }, (inner) => ({
    async *follow(from, signal) {
      for await (const event of inner.follow(from, signal))
        if (event.type !== "changes" || event.position !== 2n) yield event;
    },
  }));
  const waitsForEvent = requirement("EXT-901", async ({ backend }) => {
    await Promise.all(["a", "b", "c"].map((name) => applyNamed(backend, name)));
    hitLimit("no event for b", 5_000);
  });
  const slow = { measureSlowness: () => "the machine is slow" };
  const { status, text } = await run(subject, slow, [waitsForEvent]);
  expect(text).toContain("failed `changes` did not report the write of");
  expect(status).toBe(1);
  expect((await run(followedMemory(), slow, [waitsForEvent])).status).toBe(2);
});

test.concurrent("a create that calls a free key taken is named", async () => {
  let inFlight = 0;
  const subject = onObjects((inner) => ({
    async create(key, bytes, signal) {
      const isFirst = inFlight++ === 0;
      await nextTurn();
      const isContested = !isFirst || inFlight > 1;
      inFlight--;
      return !isContested && (await inner.create(key, bytes, signal));
    },
  }));
  const { text } = await run(subject, { ids: ["CONC-013"] });
  expect(text).toMatch(/failed `create` returned false for .*, which `list` then did not find/);
});

test.concurrent("a put that returns the text conflict is told to throw", async () => {
  const subject = followedMemory({
    driverBug: (_system, inner) => ({
      driver: {
        put: (...args) =>
          inner.put(...args).catch((error: unknown) => {
            if (!BackendError.is(error, "conflict")) throw error;
            return "conflict" as unknown as Written;
          }),
      },
    }),
  });
  const { text } = await run(subject, { ids: ["CONC-013"] });
  expect(text).toContain('failed `put` returned "conflict": throw a `BackendError` with that code');
  expect(text).not.toContain("usual fix");
  expect(text).toContain('→ "conflict"');
});

test.concurrent("a cursor in another order than the sort gets the advice on pages", async () => {
  const subject = durable((entries) => ({
    async load() {
      const rows = [...entries.values()].map((entry) => {
        const { kind, namespace, name } = entry.ref;
        return {
          entry,
          fields: `${kind}\0${namespace}\0${name}`,
          key: `${kind}/${namespace}/${name}`,
        };
      });
      rows.sort((a, b) => (a.fields < b.fields ? -1 : 1));
      const pages = [rows.slice(0, 100)];
      for (let last = pages[0]?.[99]; last && pages.length < 12; last = pages.at(-1)?.[99]) {
        const after = last.key;
        pages.push(rows.filter(({ key }) => key > after).slice(0, 100));
      }
      return { entries: pages.flat().map(({ entry }) => entry) };
    },
  }));
  const { text } = await run(subject, { ids: ["CORE-051", "CORE-070", "CORE-118"] });
  expect(text).toMatch(/it returned \d+ of \d+ entries, and \d+ duplicates/);
  expect(text).toMatch(/violates CORE-118: .*\nusual fix: Continue after a page/);
});

test.concurrent("a stream that ignores a trimmed position gets the advice on gaps", async () => {
  const positions = { of: (revision: string) => BigInt(Number.parseInt(revision.slice(1))) };
  const backendOf = (handle: Handle) =>
    createBackend(driverOf(handle), { name: "mine", positions });
  const subject = remoteSubject({ backendOf }, () => ({ hasGap: () => false }));
  const ids = ["CORE-070", "CORE-080", "EXT-001", "EXT-004", "EXT-015"];
  const { text } = await run(subject, { ids });
  expect(text).toContain("if `compact` has discarded it, yield a gap");
  expect(text).toContain("violates EXT-015");
});

test.concurrent("throttling that outlasts the retries of one call passes", async () => {
  let endsAt: number | undefined;
  const throttled = <T>(key: string, call: () => Promise<T>): Promise<T> => {
    if (key.includes("size-1.")) endsAt ??= performance.now() + 8_600;
    return performance.now() < (endsAt ?? 0) ? Promise.reject(new Error("HTTP 503")) : call();
  };
  const subject = onObjects((inner) => ({
    get: (key, signal) => throttled(key, () => inner.get(key, signal)),
    list: (after, signal) => throttled(after, () => inner.list(after, signal)),
  }));
  expect((await run(subject, { ids: ["CORE-123"] })).status).toBe(0);
}, 60_000);

test("an uncaught error leads, even if it has left something open", async () => {
  let timer: NodeJS.Timeout | undefined;
  const crashes = requirement("CORE-901", async () => {
    timer = setInterval(() => {}, 60_000);
    void Promise.reject(new Error("the stream has ended"));
    await nextTurn();
  });
  const { text } = await run(followedMemory(), {}, [crashes]).finally(() => clearInterval(timer));
  expect(text).toMatch(
    /failed An uncaught error .*\n.*\nuncaught error: the stream has ended; leak/,
  );
});

test("a shared store is told which faults were not tested", async () => {
  const { restart: _restart, compact: _compact, ...subject } = remoteSubject();
  const ids = ["CORE-001", "CORE-122", "EXT-015"];
  const { text } = await run(subject, { ids });
  expect(text).toMatch(
    /^remote, shared: Restarts of the server were not tested.* restart\(\): see /m,
  );
  expect(text).toMatch(/^remote, shared: Gaps in the change stream were not .* compact\(\): see /m);
  expect(text).not.toContain("Not tested:");
});

test.each([["list"], ["--list"]])("%s selects all that repeated filters name", async (how) => {
  const { stdout } = await runHere([how, "--filter", "ext-015", "--filter", "/^WATCH-039$/"]);
  expect(stdout.match(/^[A-Z]+-\d+/gm)?.toSorted()).toEqual(["EXT-015", "WATCH-039"]);
  const misspelt = await runHere([how, "--filter", "EXT-015", "--filter", "WACH-039"]);
  expect(misspelt).toMatchObject({ status: 2, stderr: expect.stringContaining("WACH-039") });
});

test("an option that takes one value warns of the one that it drops", () => {
  using printed = vi.spyOn(console, "error").mockImplementation(() => {});
  const same = ["--timeout", "9", "--timeout", "9", "--skip", "a", "--skip", "b"];
  expect(parseArguments(["a.ts", "--seed", "1", "--seed", "2", ...same]).seed).toBe(2);
  expect(printed.mock.calls).toEqual([[expect.stringContaining("--seed takes one value")]]);
});
