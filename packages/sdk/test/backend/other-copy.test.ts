/** A plugin may bring its own copy of the SDK, whose errors and values must work like ours. */

import {
  BackendError,
  createInMemoryBackend,
  DecimalNumber,
  ForeignObjectError,
  StoreFailedError,
} from "@engenho/sdk";
import { afterAll, expect, test, vi } from "vitest";
import { SharedSystem, SystemDriver } from "./changes/shared-system.ts";
import { MapDriver } from "./map-driver.ts";
import { body, failure, open, ref } from "./support.ts";

vi.resetModules();
const other = {
  ...(await import("../../src/adapters/index.ts")),
  ...(await import("../../src/contract/backend-error.ts")),
  ...(await import("../../src/backend/driver-errors.ts")),
};

// Later test files in this process must not get a mixture of the two copies.
afterAll(() => void vi.resetModules());

const classesOf = (value: unknown): boolean[] => [
  value instanceof BackendError,
  value instanceof ForeignObjectError,
  value instanceof StoreFailedError,
];

test("instanceof recognises each error of another copy, and nothing else", () => {
  expect(other.BackendError).not.toBe(BackendError);
  expect(classesOf(new other.BackendError("conflict", "a"))).toEqual([true, false, false]);
  expect(classesOf(new other.ForeignObjectError("a"))).toEqual([true, true, false]);
  expect(classesOf(new other.StoreFailedError("a"))).toEqual([false, false, true]);
  for (const value of [new Error("a"), { name: "BackendError" }, "a", null, undefined]) {
    expect(classesOf(value)).toEqual([false, false, false]);
  }
});

test("a subclass from another copy is recognised, and our own subclasses stay distinct", () => {
  class Theirs extends other.ForeignObjectError {}
  class Ours extends ForeignObjectError {}
  class OurFailure extends StoreFailedError {}
  expect(new Theirs("a") instanceof ForeignObjectError).toBe(true);
  expect(new Theirs("a") instanceof Ours).toBe(false);
  expect(new Ours("a") instanceof Ours).toBe(true);
  expect(new StoreFailedError("a") instanceof OurFailure).toBe(false);
});

test("a StoreFailedError from another copy fails the store", async () => {
  const driver = new MapDriver();
  driver.before = () => Promise.reject(new other.StoreFailedError("fsync failed"));
  await using backend = await open(driver);
  expect(await failure(backend.apply("native", body("a")))).toMatchObject({ code: "unavailable" });
  expect(backend.diagnostics().state).toBe("failed");
});

test("a ForeignObjectError from another copy is not treated as a lost race", async () => {
  const driver = new SystemDriver(new SharedSystem());
  driver.put = () => Promise.reject(new other.ForeignObjectError("it has another owner"));
  await using backend = await open(driver);
  const error = await failure(backend.apply("native", body("a")));
  expect(error).toMatchObject({ code: "conflict", retryable: false, ref: ref("a") });
  expect(driver.syncCalls).toEqual([]);
});

test("an adapter from another copy translates numbers in both directions", async () => {
  const theirs = { ...other.createAdapterRegistry().select("json"), format: "theirs" };
  await using backend = await createInMemoryBackend({ adapters: [theirs] });
  const text = '{"apiVersion":"v1","kind":"Thing","metadata":{"name":"a"},"size":12}';
  for (const [from, to] of [
    ["theirs", "yaml"],
    ["yaml", "theirs"],
  ] as const) {
    const applied = await backend.apply(from, new TextEncoder().encode(text));
    const read = await backend.get(applied.ref, to);
    expect(new TextDecoder().decode(read.body)).toMatch(/size"?: ?12/);
  }
  expect({ text: "1" } instanceof DecimalNumber).toBe(false);
});
