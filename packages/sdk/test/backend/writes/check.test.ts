/** `Driver.check` rejects entries before anything is written. */

import { BackendError, encodeSnapshot, StoreFailedError, type StoredEntry } from "@engenho/sdk";
import { ManualClock } from "@engenho/testbed";
import { describe, expect, test } from "vitest";
import { SharedSystem, SystemDriver } from "../changes/shared-system.ts";
import { Gate } from "../map-driver.ts";
import { body, failure, open, ref, settle } from "../support.ts";
import { StrictDriver } from "./strict-system.ts";

function snapshotOf(names: readonly string[], payload = "1"): Uint8Array {
  return encodeSnapshot(names.map((name) => ({ ref: ref(name), envelope: body(name, payload) })));
}

describe("an apply", () => {
  test("is refused with the driver's error, and nothing is written", async () => {
    const driver = new StrictDriver();
    await using backend = await open(driver);
    expect(await failure(backend.apply("native", body("a", "bad")))).toMatchObject({
      code: "invalid_manifest",
      field: "spec",
      outcome: "none",
      retryable: false,
      ref: ref("a"),
    });
    expect(driver.steps()).toEqual(["load", "check a"]);
    expect(backend.resourceCount()).toBe(0);
  });

  test("is checked and then written, unless it is unchanged", async () => {
    const driver = new StrictDriver();
    await using backend = await open(driver);
    await backend.apply("native", body("a"));
    expect(await backend.apply("native", body("a"))).toMatchObject({ operation: "unchanged" });
    expect(driver.steps()).toEqual(["load", "check a", "put a"]);
  });

  test.each([
    [
      "no answer",
      () => new BackendError("timeout", "no answer"),
      { code: "timeout", retryable: true },
    ],
    ["a bug", () => new TypeError("x is undefined"), { code: "internal", retryable: false }],
    [
      "a failed store",
      () => new StoreFailedError("gone"),
      { code: "unavailable", retryable: false },
    ],
  ])("whose check fails has outcome none: %s", async (_, error, expected) => {
    const driver = new StrictDriver();
    await using backend = await open(driver);
    driver.before = () => {
      throw error();
    };
    const received = await failure(backend.apply("native", body("a")));
    expect(received).toMatchObject({ ...expected, outcome: "none" });
    expect(driver.steps()).toEqual(["load", "check a"]);
  });

  test("that is aborted while it is checked is never written", async () => {
    const driver = new StrictDriver();
    await using backend = await open(driver);
    const gate = new Gate();
    driver.before = () => gate.passed;
    const controller = new AbortController();
    const write = failure(backend.apply("native", body("a"), { signal: controller.signal }));
    await settle();
    controller.abort();
    expect(await write).toMatchObject({ code: "aborted", outcome: "none" });
    gate.open();
    await settle();
    expect(driver.steps()).toEqual(["load", "check a"]);
  });

  test("keeps its place among the writes of its resource, however long the check takes", async () => {
    const driver = new StrictDriver();
    await using backend = await open(driver);
    const gate = new Gate();
    driver.before = () => gate.passed;
    const first = backend.apply("native", body("a", "1"));
    await settle();
    driver.before = () => {};
    const second = backend.apply("native", body("a", "2"));
    await settle();
    gate.open();
    expect(await first).toMatchObject({ operation: "created" });
    expect(await second).toMatchObject({ operation: "replaced" });
    expect((await backend.get(ref("a"), "native")).body).toEqual(body("a", "2"));
  });

  test("that loses a race is checked only once", async () => {
    const system = new SharedSystem();
    const checked: string[] = [];
    const driver = Object.assign(new SystemDriver(system), {
      check: ({ ref: { name } }: StoredEntry) => void checked.push(name),
    });
    const clock = new ManualClock();
    await using backend = await open(driver, clock);
    let count = 0;
    driver.at = (stage) => {
      if (stage === "request" && count++ < 2) system.put(ref("a"), body("a", `theirs ${count}`));
    };
    const [result] = await Promise.all([backend.apply("native", body("a")), clock.move(100)]);
    expect(result).toMatchObject({ operation: "replaced" });
    expect(driver.expectations).toHaveLength(3);
    expect(checked).toEqual(["a"]);
  });
});

describe("a restore", () => {
  const names = Array.from({ length: 30 }, (_, i) => `n${String(i).padStart(2, "0")}`);

  test("is rejected as a whole, listing up to ten invalid entries", async () => {
    const driver = new StrictDriver();
    await using backend = await open(driver);
    await backend.apply("native", body("old"));
    driver.steps();
    const entries = names.map((name, i) => ({
      ref: ref(name),
      envelope: body(name, i % 2 === 0 ? "bad" : "1"),
    }));
    const error = await failure(backend.restore(encodeSnapshot(entries)));
    expect(error).toMatchObject({ code: "invalid_manifest", field: "spec", outcome: "none" });
    const named = names.filter((_, i) => i % 2 === 0 && i < 20);
    const reasons = named.map((name) => `Job default/${name}: it is bad; `).join("");
    expect(error.reason).toBe(
      `test: restore: the snapshot cannot be restored: ${reasons}and 5 more`,
    );
    expect(driver.steps().toSorted()).toEqual(names.map((name) => `check ${name}`));
    expect(backend.resourceCount()).toBe(1);
  });

  test.each([
    [64, 8],
    [2, 2],
  ])("checks entries in small batches and skips unchanged ones (%i)", async (limit, few) => {
    const driver = Object.assign(new StrictDriver(), { maxConcurrentWrites: limit });
    await using backend = await open(driver);
    await backend.restore(snapshotOf(names.slice(0, 5)));
    driver.steps();
    let running = 0;
    let most = 0;
    driver.before = async (step) => {
      if (!step.startsWith("check")) return;
      most = Math.max(most, ++running);
      await settle();
      running--;
    };
    await backend.restore(snapshotOf(names));
    const checks = driver.steps().filter((step) => step.startsWith("check"));
    expect(checks).toEqual(names.slice(5).map((name) => `check ${name}`));
    expect(most).toBe(few);
  });

  test("stops checking when the system is unavailable", async () => {
    const driver = new StrictDriver();
    await using backend = await open(driver);
    driver.before = () => {
      throw new BackendError("unavailable", "no connection");
    };
    expect(await failure(backend.restore(snapshotOf(names)))).toMatchObject({
      code: "unavailable",
      reason: "test: restore: no connection",
      outcome: "none",
      retryable: true,
    });
    expect(driver.steps()).toHaveLength(1 + 8);
  });

  test("that is aborted while it is checked writes nothing", async () => {
    const driver = new StrictDriver();
    await using backend = await open(driver);
    const gate = new Gate();
    driver.before = () => gate.passed;
    const controller = new AbortController();
    const restore = failure(backend.restore(snapshotOf(names), { signal: controller.signal }));
    await settle();
    controller.abort();
    expect(await restore).toMatchObject({ code: "aborted", outcome: "none" });
    gate.open();
    await settle();
    expect(driver.steps()).toHaveLength(1 + 8);
  });
});
