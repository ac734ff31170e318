/** BackendError: its defaults, and recognition across copies of the package. */

import { BackendError, type ErrorCode, errorCodes } from "@engenho/sdk";
import { CatalogSnapshotError } from "@engenho/sdk/sealed";
import { expect, expectTypeOf, test } from "vitest";

test("the message starts with the code, and omitted details have defaults", () => {
  const error = new BackendError("not_found", "there is no such resource");
  expect(error.message).toBe("[not_found] there is no such resource");
  expect(error).toMatchObject({
    name: "BackendError",
    outcome: "none",
    retryable: false,
    reason: "there is no such resource",
  });
  expect("cause" in error).toBe(false);
  expect(errorCodes.filter((code) => new BackendError(code, "").outcome === "unknown")).toEqual([
    "unavailable",
    "timeout",
    "internal",
  ]);
  expect(errorCodes.filter((code) => new BackendError(code, "").retryable)).toEqual([
    "locked",
    "unavailable",
    "timeout",
  ]);
});

test("from fills in missing details and keeps existing ones", () => {
  const cause = new Error("socket");
  const original = new BackendError("conflict", "stale", { verb: "apply", outcome: "none", cause });
  const filled = BackendError.from(original, { verb: "delete", backend: "b", outcome: "unknown" });
  expect(filled).toMatchObject({
    code: "conflict",
    verb: "apply",
    backend: "b",
    outcome: "none",
    cause,
  });
  expect(filled.message).toBe("[conflict] stale");
});

test("from makes anything else internal, with the original as its cause", () => {
  for (const value of [new Error("boom"), "boom"]) {
    expect(BackendError.from(value, { outcome: "unknown" })).toMatchObject({
      code: "internal",
      reason: "boom",
      outcome: "unknown",
      cause: value,
    });
  }
});

test("an error of another copy of this package is recognised by its shape", () => {
  const foreign = Object.assign(new Error("[conflict] stale"), {
    name: "BackendError",
    code: "conflict",
    outcome: "none",
  });
  expect(BackendError.is(foreign)).toBe(true);
  expect(BackendError.is(foreign, "conflict")).toBe(true);
  expect(BackendError.is(foreign, "not_found")).toBe(false);
  for (const other of [new Error("x"), { name: "BackendError", code: "conflict" }, undefined])
    expect(BackendError.is(other)).toBe(false);
});

test("a multi-line reason becomes one line", () => {
  const error = new BackendError("internal", "first\n  second\r\nthird");
  expect(error.message).toBe("[internal] first second third");
});

// The compiler checks these.
test("an error keeps its type whether or not it has the code", () => {
  const error: unknown = new BackendError("timeout", "no answer");
  expect(BackendError.is(error) && !BackendError.is(error, "conflict") && error.retryable).toBe(
    true,
  );
  if (CatalogSnapshotError.is(error) && !CatalogSnapshotError.is(error, "io"))
    expectTypeOf(error).toEqualTypeOf<CatalogSnapshotError>();
  if (BackendError.is(error, "timeout")) expectTypeOf(error.code).toEqualTypeOf<ErrorCode>();
});

test("a test for a code narrows a union and `any`", () => {
  const result = "found" as string | BackendError;
  expect(BackendError.is(result, "not_found") ? 0 : result.length).toBe(5);
  const untyped = JSON.parse("null");
  if (BackendError.is(untyped, "not_found")) expectTypeOf(untyped).toEqualTypeOf<BackendError>();
});
