/** Entry-by-entry restores follow the driver's order and continue after a failed entry. */

import { BackendError, encodeEnvelope, encodeSnapshot, type ResourceRef } from "@engenho/sdk";
import { describe, expect, test } from "vitest";
import { MapDriver } from "../map-driver.ts";
import { body, failure, open, ref, settle } from "../support.ts";
import { StrictDriver } from "./strict-system.ts";

function snapshotOf(refs: readonly ResourceRef[]): Uint8Array {
  const payload = new TextEncoder().encode("1");
  return encodeSnapshot(
    refs.map((at) => ({ ref: at, envelope: encodeEnvelope({ ref: at, payload }) })),
  );
}

const shop: readonly ResourceRef[] = [
  { kind: "Job", name: "a", namespace: "shop" },
  { kind: "Job", name: "b", namespace: "shop" },
  { kind: "Namespace", name: "shop" },
];

describe("a driver with restoreOrder", () => {
  test("has dependencies written first and removed last", async () => {
    const driver = new StrictDriver();
    await using backend = await open(driver);
    // All writes of this rank have started before the first one continues.
    driver.before = () => settle();
    await backend.restore(snapshotOf(shop));
    const changes = (): string[] => driver.steps().filter((step) => /^(put|remove)/.test(step));
    expect(changes()).toEqual(["put shop", "put a", "put b"]);
    await backend.restore(snapshotOf([]));
    expect(changes()).toEqual(["remove a", "remove b", "remove shop"]);
  });

  test("that returns an invalid rank has nothing written", async () => {
    const driver = Object.assign(new MapDriver(), { restoreOrder: () => Number.NaN });
    await using backend = await open(driver);
    const error = await failure(backend.restore(snapshotOf(shop)));
    expect(error).toMatchObject({ code: "internal", outcome: "none" });
    expect(error.message).toContain("driver.restoreOrder");
    expect(driver.steps).toEqual([]);
  });
});

describe("a restore with entries that fail", () => {
  const names = Array.from({ length: 14 }, (_, i) => `n${String(i).padStart(2, "0")}`);
  const snapshot = snapshotOf(names.map(ref));
  const failing = (errors: Readonly<Record<string, BackendError>>): MapDriver["before"] => {
    return ({ ref: { name } }) => {
      const error = errors[name];
      if (error !== undefined) throw error;
    };
  };
  const stored = (driver: MapDriver): string[] =>
    [...driver.stored.values()].map((entry) => entry.ref.name).toSorted();

  test("writes all others, removes nothing, says what failed, and converges when repeated", async () => {
    const driver = new MapDriver();
    await using backend = await open(driver);
    await backend.apply("native", body("old"));
    const busy = new BackendError("conflict", "it is busy", { retryable: true });
    driver.before = failing({ n01: busy, n03: busy });
    const error = await failure(backend.restore(snapshot));
    expect(error).toMatchObject({ code: "conflict", outcome: "unknown", retryable: true });
    expect(error.reason).toBe(
      "test: restore: some resources could not be written, so none were removed: " +
        "Job default/n01: it is busy; Job default/n03: it is busy",
    );
    expect(stored(driver)).toEqual([
      ...names.filter((name) => !/1$|3$/.test(name) || name > "n10"),
      "old",
    ]);
    driver.before = () => {};
    driver.steps.length = 0;
    await backend.restore(snapshot);
    expect(driver.steps.map((step) => step.ref.name)).toEqual(["n01", "n03", "old"]);
    expect(await backend.snapshot()).toEqual(snapshot);
  });

  test("reports the code of a non-retryable error, and lists ten entries", async () => {
    const driver = new MapDriver();
    await using backend = await open(driver);
    const busy = new BackendError("conflict", "it is busy", { retryable: true });
    const errors = Object.fromEntries(names.map((name) => [name, busy]));
    const denied = new BackendError("permission_denied", "not yours");
    driver.before = failing({ ...errors, n12: denied });
    const error = await failure(backend.restore(snapshot));
    expect(error).toMatchObject({ code: "permission_denied", outcome: "none", retryable: false });
    expect(error.reason.match(/it is busy/g)).toHaveLength(10);
    expect(error.reason).toMatch(/; and 4 more$/);
  });

  test("removes all that can be removed", async () => {
    const driver = new MapDriver();
    await using backend = await open(driver);
    await backend.restore(snapshot);
    driver.before = failing({ n00: new BackendError("permission_denied", "not yours") });
    expect(await failure(backend.restore(snapshotOf([])))).toMatchObject({
      code: "permission_denied",
      outcome: "unknown",
    });
    expect(stored(driver)).toEqual(["n00"]);
    expect(backend.resourceCount()).toBe(1);
  });

  test.each(["unavailable", "timeout"] as const)("ends at once with %s", async (code) => {
    const driver = Object.assign(new MapDriver(), { maxConcurrentWrites: 1 });
    await using backend = await open(driver);
    driver.before = failing({
      n02: new BackendError(code, "no answer", { outcome: "none" }),
    });
    const error = await failure(backend.restore(snapshot));
    expect(error).toMatchObject({ code, outcome: "unknown", retryable: true });
    expect(driver.steps).toHaveLength(3);
  });
});
