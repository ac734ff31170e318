/**
 * A check times out only for lack of progress, and on an overloaded machine that is inconclusive.
 */

import {
  createInMemoryBackend,
  type StoreBackend,
  type Watch,
  type WatchEvent,
} from "@engenho/sdk";
import { describe, expect, onTestFinished, test } from "vitest";
import { assertEqual } from "../src/checks/assertions.ts";
import { eventually } from "../src/checks/eventually.ts";
import { recordWatch } from "../src/checks/watch-recorder.ts";
import { runSuite } from "../src/run/run-suite.ts";
import type { Context } from "../src/stores/context.ts";
import { nextTurn } from "../src/stores/timing/next-turn.ts";
import { withResultTimeout } from "../src/stores/timing/result-timeout.ts";
import type { Subject } from "../src/subject/subject.ts";
import { isConformant } from "../src/verdict/report.ts";
import { fakeBackend, fakeSubject, requirement, runAll, runOne } from "./support/fake-backend.ts";

const never = (): Promise<never> => new Promise(() => {});
const later = (milliseconds: number): Promise<void> =>
  new Promise((resolve) => setTimeout(resolve, milliseconds));

/** Runs for three times the timeout, in steps of a third of it. */
const timeoutMs = 600;
const part = timeoutMs / 3;
const parts = 9;

const backendWith = (methods: Partial<StoreBackend>) =>
  fakeSubject({ open: async () => fakeBackend(methods) });

describe("a check may take any time while", () => {
  test("calls end", async () => {
    const get = async (): Promise<never> => later(part) as Promise<never>;
    const report = await runOne(
      async ({ backend }) => {
        for (let i = 0; i < parts; i++) await backend.get({ kind: "Pod", name: "a" }, "json");
      },
      backendWith({ get }),
      { timeoutMs },
    );
    expect(report).toMatchObject({ status: "passed" });
    expect(report.durationMs).toBeGreaterThan(timeoutMs);
  });

  test("events come", async () => {
    const watch = async (): Promise<Watch> => slowWatch();
    const report = await runOne(
      async ({ backend }) => {
        const recorder = await recordWatch(backend, "Pod", undefined, "json");
        for (let i = 0; i < parts; i++) await recorder.next("a slow watch");
      },
      backendWith({ watch }),
      { timeoutMs },
    );
    expect(report).toMatchObject({ status: "passed" });
  });

  test("stores open, and report steps", async () => {
    let opened = 0;
    const open: Subject["open"] = async ({ step }) => {
      // The store that reads the capabilities and the check's first store open without delay.
      const isSlow = ++opened > 2;
      for (let i = 0; isSlow && i < parts; i++) {
        await later(part);
        step();
      }
      return fakeBackend();
    };
    const openMore = async (context: Context): Promise<void> => {
      await context.openAnother();
    };
    const report = await runOne(openMore, fakeSubject({ open }), { timeoutMs });
    expect(opened).toBe(3);
    expect(report).toMatchObject({ status: "passed" });
  });
});

describe("a check times out if", () => {
  test("a call hangs while other clients keep reading", async () => {
    const get = async (): Promise<never> => later(1) as Promise<never>;
    let isWriting = true;
    onTestFinished(() => void (isWriting = false));
    const report = await runOne(
      async ({ backend }) => {
        const write = backend.delete({ kind: "Pod", name: "a" }).then(() => (isWriting = false));
        while (isWriting) await backend.get({ kind: "Pod", name: "a" }, "json");
        await write;
      },
      backendWith({ get, delete: never }),
      { timeoutMs },
    );
    expect(report.status).toBe("failed");
    expect(report.message).toMatch(
      /^timed out after 600 ms without progress: delete Pod a has been pending for /,
    );
  });

  test("events never end", async () => {
    let events = 0;
    let endTurn: () => Promise<unknown> = nextTurn;
    // This watch ignores `close`, so it would keep a core busy for all later files.
    onTestFinished(() => void (endTurn = never));
    // Many in each turn of the event loop.
    const pause = async (): Promise<void> => void (++events % 500 === 0 && (await endTurn()));
    const watch = async (): Promise<Watch> => slowWatch(pause);
    const report = await runOne(
      async ({ backend }) => {
        const recorder = await recordWatch(backend, "Pod", undefined, "json");
        await recorder.drain("a watch");
      },
      backendWith({ watch }),
      // This fails on an overloaded machine too, because it does not depend on time.
      { timeoutMs, measureSlowness: () => "a slow machine" },
    );
    expect(report).toMatchObject({
      status: "failed",
      message: "stopped after 100000 responses and events: the store produces them endlessly",
    });
  });
});

describe("on a slow machine", () => {
  const measured = "the machine is slow: it took 900 ms for 100 ms of work";
  const options = { timeoutMs: 60, measureSlowness: () => measured };

  test.each([
    ["nothing makes progress", never, "timed out after 60 ms without progress"],
    [
      "an event does not come",
      () => withResultTimeout(never(), "a watch: no event came"),
      "a watch: no event came within 5 s",
    ],
    [
      "a read does not show in time what was written",
      () => eventually(followsOthers, async () => assertEqual(1, 2, "a list")),
      "a list: expected 2, got 1, still after 5 s",
    ],
  ])("%s: inconclusive, with the measured slowdown", async (_, check, message) => {
    const patient = { ...options, timeoutMs: check === never ? 60 : 10_000 };
    const report = await runOne(check, undefined, patient);
    expect(report).toMatchObject({
      status: "skipped",
      notJudged: true,
      message: `${message}; ${measured}`,
    });
  });

  test("a close that hangs is inconclusive, but any other problem is still a failure", async () => {
    let closes = 0;
    const close = (): Promise<void> => (++closes % 3 === 1 ? Promise.resolve() : never());
    const subject = backendWith({ close });
    expect(await runOne(() => {}, subject, options)).toMatchObject({
      notJudged: true,
      message: `close() did not settle within 60 ms; ${measured}`,
    });
    const failing = () => assertEqual(1, 2, "a count");
    const report = await runOne(failing, subject, options);
    expect(report).toMatchObject({ status: "failed" });
    expect(report.message).toMatch(/^a count: expected 2, got 1; close\(\) did not settle/);
  });

  test("the verdict is inconclusive, unless something has failed", async () => {
    const hanging = requirement("T-2", never);
    const run = (...others: readonly (() => void)[]) =>
      runSuite(
        [fakeSubject()],
        [hanging, ...others.map((check, index) => requirement(`T-${index + 3}`, check))],
        { ...options, full: false },
      );
    const open = await run(() => {});
    expect([isConformant(open), open.result]).toEqual([false, "inconclusive"]);
    expect(open.subjects[0]?.profiles.core).toMatchObject({
      result: "partial",
      passed: 1,
      skipped: 1,
      notJudged: 1,
    });
    const failed = await run(() => assertEqual(1, 2, "a count"));
    expect([isConformant(failed), failed.result]).toEqual([false, "failed"]);
  });

  test("an inconclusive SHOULD does not affect the verdict", async () => {
    const { profiles } = await runAll(
      [requirement("T-1", () => {}), requirement("T-2", never, { level: "SHOULD" })],
      fakeSubject(),
      options,
    );
    expect(profiles.core?.result).toBe("conformant");
  });
});

const followsOthers = await createInMemoryBackend().then((backend) =>
  fakeBackend({ capabilities: { ...backend.capabilities, reads: "read-your-writes" } }),
);

/** Bookmarks without end, each after a pause. */
function slowWatch(pause: () => Promise<unknown> = () => later(part)): Watch {
  const next = async (): Promise<IteratorResult<WatchEvent>> => {
    await pause();
    return { done: false, value: { type: "bookmark", cursor: "1" } as WatchEvent };
  };
  const watch = {
    close: async () => {},
    [Symbol.asyncIterator]: () => ({ next }),
    [Symbol.asyncDispose]: async () => {},
  };
  return watch;
}
