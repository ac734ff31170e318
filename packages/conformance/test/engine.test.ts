import { existsSync } from "node:fs";
import { mkdtemp, readdir, realpath, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { BackendError } from "@engenho/sdk";
import * as fc from "fast-check";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { deriveSeed } from "../src/run/derive-seed.ts";
import { runSuite } from "../src/run/run-suite.ts";
import type { RunEvent } from "../src/run/run-subject.ts";
import type { StoreContext } from "../src/subject/subject.ts";
import { fakeBackend, fakeSubject, runAll, runOne, requirement } from "./support/fake-backend.ts";
import { hang, timeoutMs, useManualTimeouts } from "./support/manual-timeouts.ts";

describe("isolation", () => {
  test("every requirement gets an empty directory of its own, gone when it ends", async () => {
    const contexts: StoreContext[] = [];
    const contents: string[][] = [];
    const subject = fakeSubject({
      open: async (context) => {
        contexts.push(context);
        contents.push(await readdir(context.directory));
        await writeFile(join(context.directory, "file"), "content");
        return fakeBackend();
      },
    });
    const failing = requirement("T-3", () => {
      throw new Error("falls short");
    });
    const another = requirement("T-2", async (context) => void (await context.openAnother()));
    await runAll([requirement("T-1", () => {}), another, failing], subject);

    const directories = contexts.map(({ directory }) => directory);
    // One to read the capabilities, one per requirement, one for openAnother, and one repeat.
    expect(new Set(directories).size).toBe(6);
    expect(contents).toEqual([[], [], [], [], [], []]);
    expect(directories.filter((directory) => existsSync(directory))).toEqual([]);
  });

  test("everything opened is closed, the last opened first", async () => {
    const closed: number[] = [];
    let opened = 0;
    const open = async () => {
      const number = opened++;
      return fakeBackend({ close: async () => void closed.push(number) });
    };
    const report = await runOne(
      async (context) => {
        await context.openAnother();
        await context.openAgain();
        await context.crash();
      },
      fakeSubject({ open, reopen: open, crash: open }),
    );
    expect(report.status).toBe("passed");
    expect(closed).toEqual([0, 4, 3, 2, 1]);
  });

  test("reopen closes the backend first and takes its place", async () => {
    const steps: string[] = [];
    const backendNamed = (name: string) =>
      fakeBackend({ name, close: async () => void steps.push(`close ${name}`) });
    const report = await runOne(
      async (context) => {
        const reopened = await context.reopen();
        if (context.backend !== reopened) throw new Error("the context still has the old backend");
        steps.push(reopened.name);
      },
      fakeSubject({
        open: async () => backendNamed("first"),
        reopen: async () => backendNamed("second"),
      }),
    );
    expect(report.status).toBe("passed");
    expect(steps).toEqual(["close first", "close first", "second", "close second"]);
  });

  test.each(["reopen", "openAgain", "crash", "fail"] as const)(
    "%s skips if the subject lacks the hook",
    async (way) => {
      const report = await runOne(async (context) => void (await context[way]()));
      expect(report).toMatchObject({
        status: "skipped",
        message: `the subject has no ${way === "openAgain" ? "reopen" : way}()`,
      });
    },
  );
});

describe("limits", () => {
  beforeEach(useManualTimeouts);

  test("a check that never settles times out, and its backend is closed", async () => {
    let closes = 0;
    const report = await runOne(
      hang,
      fakeSubject({ open: async () => fakeBackend({ close: async () => void closes++ }) }),
      { timeoutMs },
    );
    expect(report).toMatchObject({
      status: "failed",
      message: "timed out after 30 s without progress",
    });
    expect(closes).toBe(2);
  });

  test("a close that never settles is a failure", async () => {
    let opened = 0;
    const open = async () =>
      fakeBackend({ close: () => (opened++ === 0 ? Promise.resolve() : hang()) });
    const report = await runOne(() => {}, fakeSubject({ open }), { timeoutMs });
    expect(report.message).toBe("close() did not settle within 30 s");
  });

  test("a close that rejects is a failure", async () => {
    const open = async () => fakeBackend({ close: () => Promise.reject(new Error("stuck")) });
    const report = await runOne(() => {}, fakeSubject({ open }));
    expect(report).toMatchObject({ status: "failed", message: "close() failed: stuck" });
  });

  test("a store that opens after the end is closed as well", async () => {
    const { promise: late, resolve: openLate } = Promise.withResolvers<void>();
    const { promise: closed, resolve: noteClose } = Promise.withResolvers<void>();
    let opened = 0;
    const open = async () => {
      if (opened++ < 2) return fakeBackend();
      await Promise.race([late, hang()]);
      return fakeBackend({ close: async () => noteClose() });
    };
    const report = await runOne(
      async (context) => void (await context.openAnother()),
      fakeSubject({ open }),
      { timeoutMs },
    );
    expect(report.message).toBe("timed out after 30 s without progress");
    openLate();
    await closed;
  });

  test("a check that continues after its timeout opens no store, and leaves no directory", async () => {
    const place = await mkdtemp(join(tmpdir(), "engine-test-"));
    vi.stubEnv("TMPDIR", place);
    const { promise: over, resolve: end } = Promise.withResolvers<void>();
    const { promise: late, resolve: noteLate } = Promise.withResolvers<unknown>();
    onTestFinished(async () => {
      end();
      vi.unstubAllEnvs();
      await rm(place, { recursive: true });
    });
    const directories: string[] = [];
    const report = await runOne(
      async (context) => {
        await Promise.race([over, hang()]);
        noteLate(await context.openAnother().catch((error: unknown) => error));
      },
      fakeSubject({
        open: async ({ directory }) => {
          directories.push(dirname(directory));
          return fakeBackend();
        },
      }),
      { timeoutMs },
    );
    expect(report.message).toBe("timed out after 30 s without progress");
    end();
    expect(await late).toMatchObject({ message: expect.stringMatching(/has ended/) });
    const real = await realpath(place);
    expect(directories).toEqual([real, real]);
    expect(await readdir(place)).toEqual([]);
  });
});

describe("seeds", () => {
  test("a requirement's seed follows from the run's seed and its id, whatever else runs", async () => {
    const seedOf = async (filter: string | undefined, concurrency: number) => {
      const seeds = new Map<string, number>();
      const list = ["T-1", "T-2", "T-3"].map((id) =>
        requirement(id, (context) => void seeds.set(id, context.seed)),
      );
      await runAll(list, fakeSubject(), { seed: 99, filter, concurrency });
      return seeds.get("T-2");
    };
    const seed = await seedOf(undefined, 8);
    expect(seed).toBe(deriveSeed(99, "T-2"));
    expect(await seedOf("T-2", 1)).toBe(seed);
  });

  test("seeds are integers that every generator accepts, and differ from id to id", async () => {
    await fc.assert(
      fc.property(fc.integer(), fc.string(), (seed, id) => {
        const derived = deriveSeed(seed, id);
        expect(Number.isInteger(derived) && derived >= 0 && derived < 2 ** 31).toBe(true);
      }),
    );
    const ids = Array.from({ length: 200 }, (_, index) => `CORE-${String(index).padStart(3, "0")}`);
    expect(new Set(ids.map((id) => deriveSeed(1, id))).size).toBe(200);
  });
});

describe("order and events", () => {
  test("several requirements run at once, and results are in suite order", async () => {
    const gates = [0, 1, 2].map(() => Promise.withResolvers<void>());
    // Each waits for the next to finish, so they pass only if run concurrently, and finish in
    // reverse.
    const list = gates.map(({ resolve }, index) =>
      requirement(`T-${index}`, async () => {
        await gates[index + 1]?.promise;
        resolve();
      }),
    );
    const events: RunEvent[] = [];
    const result = await runAll(list, fakeSubject(), { observe: (event) => events.push(event) });
    expect(result.requirements.map(({ id, status }) => `${id} ${status}`)).toEqual([
      "T-0 passed",
      "T-1 passed",
      "T-2 passed",
    ]);
    expect(events.map(({ type }) => type)).toEqual([
      "subject-start",
      ...list.map(() => "requirement-end"),
      "subject-end",
    ]);
    expect(events[0]).toEqual({
      type: "subject-start",
      subject: "fake",
      count: 3,
      notApplicable: 0,
    });
  });

  test("the concurrency limit is respected", async () => {
    let running = 0;
    let most = 0;
    const { promise: full, resolve: noteFull } = Promise.withResolvers<void>();
    const list = Array.from({ length: 9 }, (_, index) =>
      requirement(`T-${index}`, async () => {
        most = Math.max(most, ++running);
        if (running === 3) noteFull();
        await full;
        await new Promise((resolve) => setImmediate(resolve));
        running--;
      }),
    );
    await runAll(list, fakeSubject(), { concurrency: 3 });
    expect(most).toBe(3);
  });

  test("what does not apply is counted, not listed", async () => {
    const outside = requirement("T-2", () => {}, {
      appliesTo: ({ resume }) => !resume,
      profile: "watch",
    });
    const result = await runAll([requirement("T-1", () => {}), outside]);
    expect(result.requirements.map(({ id }) => id)).toEqual(["T-1"]);
    expect(result.notApplicable).toBe(1);
    expect(Object.keys(result.profiles)).toEqual(["core"]);
  });

  test.each([
    [{ filter: "t-2" }, ["T-2"]],
    [{ filter: "/^T-[13]$/" }, ["T-1", "T-3"]],
    [{ filter: "TITLE OF T-3" }, ["T-3"]],
    [{ profiles: ["watch"] as const }, ["T-3"]],
  ])("%o selects %o", async (selection, expected) => {
    const list = ["T-1", "T-2", "T-3"].map((id) =>
      requirement(id, () => {}, { profile: id === "T-3" ? "watch" : "core" }),
    );
    const result = await runAll(list, fakeSubject(), selection);
    expect(result.requirements.map(({ id }) => id)).toEqual(expected);
  });
});

describe("what cannot run", () => {
  const list = [requirement("T-1", () => {})];

  test.each([
    [
      "open rejects",
      { open: () => Promise.reject(new Error("no disk")) },
      "fake: open() failed: no disk",
    ],
    [
      "open has a TypeError",
      { open: () => Promise.reject(new TypeError("x is not a function")) },
      expect.stringMatching(/failed: x is not a function \(at \S*engine.test.ts:\d+/),
    ],
    [
      "open has given a TypeError a code",
      {
        open: () =>
          Promise.reject(
            new BackendError("unavailable", "bad URL", { cause: new TypeError("bad URL") }),
          ),
      },
      "fake: open() failed: [unavailable] bad URL",
    ],
    [
      "open cannot fetch",
      {
        open: () => Promise.reject(new TypeError("fetch failed", { cause: new Error("refused") })),
      },
      "fake: open() failed: fetch failed (caused by: refused)",
    ],
    [
      "open yields no backend",
      { open: () => Promise.resolve(undefined as never) },
      "fake: the subject returned an object that is not a StoreBackend: it has no apply() or close()",
    ],
    ["open never settles", { open: hang }, "fake: open() did not settle within 30 s"],
    [
      "capabilities are misshapen",
      {
        open: async () =>
          fakeBackend({ capabilities: { ...fakeBackend().capabilities, sharing: "odd" as never } }),
      },
      "fake: capabilities.sharing is invalid: 'odd'",
    ],
    [
      "a capability name is misspelled",
      {
        open: async () =>
          fakeBackend({
            capabilities: Object.assign({ durabilty: "process" }, fakeBackend().capabilities),
          }),
      },
      expect.stringContaining("capabilities.durabilty is not a known capability"),
    ],
  ])("%s", async (_, parts, message) => {
    useManualTimeouts();
    const options = { timeoutMs, measureSlowness: () => undefined };
    await expect(runSuite([fakeSubject(parts)], list, options)).rejects.toMatchObject({
      name: "CannotRunError",
      message,
    });
  });

  test.each([
    ["no requirement is left", { filter: "nothing" }, /no requirement/],
    ["the filter is no regular expression", { filter: "/(/" }, /not a valid regular expression/],
  ])("%s", async (_, options, message) => {
    await expect(runSuite([fakeSubject()], list, options)).rejects.toThrow(message);
  });
});
