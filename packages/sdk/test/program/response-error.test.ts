/** Only a program that says so has certainly not written. */

import { StoreFailedError } from "@engenho/sdk";
import { expect, test } from "vitest";
import { ProtocolError } from "../../src/program/protocol-error.ts";
import { responseError } from "../../src/program/response-error.ts";

test.for([
  { said: { outcome: "none" }, outcome: "none" },
  { said: { outcome: "pending" }, outcome: "unknown" },
  { said: {}, outcome: "unknown" },
])("store_failed with $said has the outcome $outcome", ({ said, outcome }) => {
  const error = responseError({ message: "broken", data: { code: "store_failed", ...said } }, "");
  expect(error).toBeInstanceOf(StoreFailedError);
  expect(error).toMatchObject({ outcome });
});

test("an outcome that the protocol does not have is refused", () => {
  const error = { message: "broken", data: { outcome: "None" } };
  expect(() => responseError(error, "")).toThrow(ProtocolError);
});
