/**
 * The suite through wrappers: one that keeps the contract passes, one that loses something does
 * not.
 */

import { followVerbs, followWatches, traceBackend } from "@engenho/sdk/tracing";
import { createInMemoryBackend, plugin, wrapBackend } from "@engenho/sdk";
import { describe, expect, test, vi } from "vitest";
import { diskStore } from "../mutants/subjects/disk-store.ts";
import {
  type BackendWrapper,
  pluginSubject,
  requirements,
  type Subject,
  wrapSubject,
} from "../src/index.ts";
import { addressMark } from "../src/stores/store-notes.ts";
import inMemory from "../subjects/in-memory.ts";
import { durableMemory } from "./support/durable-memory.ts";
import { fakeBackend, fakeSubject, runAll, runOne } from "./support/fake-backend.ts";
import { shareOf } from "./support/share.ts";

test("tracing with subscribers, around a pass-through wrapper, keeps the contract", async () => {
  const reported = new Set<string>();
  const stops = [
    followVerbs({ start: ({ verb }) => void reported.add(verb), asyncEnd: () => {} }),
    followWatches({
      event: ({ type }) => void reported.add(type),
      end: ({ reason }) => void reported.add(reason),
    }),
  ];
  const subject = wrapSubject(durableMemory(), (backend) => traceBackend(wrapBackend(backend, {})));
  // The wrapper must be notified however a watch ends.
  const share = shareOf(requirements, 0);
  const requested = requirements.filter((one) => one.profile === "watch" || share.includes(one));
  try {
    const { requirements: result } = await runAll(requested, subject, {
      thoroughSeconds: 0.3,
    });
    expect(result.length).toBeGreaterThan(40);
    expect(result.filter(({ status }) => status !== "passed")).toEqual([]);
  } finally {
    for (const stop of stops) stop();
  }
  expect([...reported]).toEqual(
    expect.arrayContaining([
      "apply",
      "get",
      "list",
      "delete",
      "watch",
      "snapshot",
      "restore",
      "close",
      "added",
      "modified",
      "deleted",
      "bookmark",
      "reset",
      "closed",
      "aborted",
      "backend-closed",
    ]),
  );
});

test("a wrapper that forgets the options of apply fails the precondition requirements", async () => {
  const forgetful: BackendWrapper = (backend) =>
    wrapBackend(backend, { apply: (format, body) => backend.apply(format, body) });
  const { requirements: result } = await runAll(requirements, wrapSubject(inMemory, forgetful), {
    filter: "CORE-044",
  });
  expect(result).toMatchObject([{ id: "CORE-044", status: "failed" }]);
});

const named: BackendWrapper = (backend) => wrapBackend(backend, { name: "audited" });

test("a wrapper with a name may keep the inner one in errors and diagnostics", async () => {
  const ids = ["CORE-005", "CORE-008", "CORE-011", "CORE-060", "CORE-091"];
  const open = () =>
    createInMemoryBackend({
      capabilities: { verbs: ["apply", "get", "list", "delete", "snapshot", "restore"] },
    });
  const report = await runAll(requirements, wrapSubject({ name: "inner", open }, named), { ids });
  expect(report.requirements).toMatchObject(ids.map((id) => ({ id, status: "passed" })));
});

test("any name passes if the diagnostics have the same", async () => {
  const subject = wrapSubject(inMemory, (inner) =>
    wrapBackend(inner, { name: "", diagnostics: () => ({ ...inner.diagnostics(), backend: "" }) }),
  );
  const report = await runAll(requirements, subject, { ids: ["CORE-008"] });
  expect(report.requirements).toMatchObject([{ status: "passed" }]);
});

test("a wrapper that cannot cut the power is told what to test instead", async () => {
  const { cutPower: _cutPower, ...subject } = diskStore();
  const report = await runAll(requirements, wrapSubject(subject, named), { ids: ["CORE-105"] });
  expect(report.requirements).toMatchObject([
    { status: "skipped", message: expect.stringContaining("?durability=process") },
  ]);
});

describe("wrapSubject", () => {
  test("wraps every hook that opens a backend, and keeps the other hooks", async () => {
    const wrapped: string[] = [];
    const opening = (name: string) => () => Promise.resolve(fakeBackend({ name }));
    const fails: string[] = [];
    const outside = { put: async () => {}, remove: vi.fn<() => Promise<void>>(async () => {}) };
    const subject = wrapSubject(
      fakeSubject({
        open: opening("open"),
        reopen: opening("reopen"),
        crash: opening("crash"),
        cutPower: opening("cutPower"),
        fail: async ({ directory }) => void fails.push(directory),
        outside: async () => outside,
        knownFailures: {},
        samples: [],
        steps: true,
        damage: { truncate: async () => {} },
        module: import.meta.url,
      }),
      (backend) => {
        wrapped.push(backend.name);
        return wrapBackend(backend, {});
      },
    );
    const report = await runOne(async (context) => {
      await context.fail();
      await (await context.outside()).remove({ kind: "ConfigMap", name: "a" });
      expect(outside.remove).toHaveBeenCalledOnce();
      await context.openAgain();
      await context.crash();
      await context.cutPower();
      await context.reopen();
    }, subject);
    expect(report.status).toBe("passed");
    expect(wrapped).toEqual(["open", "open", "reopen", "crash", "cutPower", "reopen"]);
    expect(fails).toHaveLength(1);
    expect(Object.keys(subject).sort()).toEqual([
      "crash",
      "cutPower",
      "damage",
      "fail",
      "knownFailures",
      "name",
      "open",
      "outside",
      "reopen",
      "samples",
      "steps",
    ]);
  });

  test("adds no hooks, and keeps the subject as `this`", async () => {
    class Own implements Subject {
      readonly name = "own";
      readonly #backend = fakeBackend();
      async open() {
        return this.#backend;
      }
    }
    const subject = wrapSubject(new Own(), traceBackend, "traced");
    expect(Object.keys(subject)).toEqual(["name", "open"]);
    expect(await runOne(() => {}, subject)).toMatchObject({ status: "passed" });
  });

  test("keeps the mark by which notes of leftover stores tell addresses apart", async () => {
    const inner = await pluginSubject(plugin, "memory:");
    expect(addressMark(inner)).toBeDefined();
    expect(addressMark(wrapSubject(inner, traceBackend))).toBe(addressMark(inner));
  });

  test("closes the backend if wrapping fails", async () => {
    let closes = 0;
    const subject = fakeSubject({
      open: async () => fakeBackend({ close: async () => void closes++ }),
    });
    const broken = wrapSubject(subject, () => {
      throw new Error("no wrapping today");
    });
    await expect(runAll(requirements, broken)).rejects.toThrow(/no wrapping today/);
    expect(closes).toBe(1);
  });
});
