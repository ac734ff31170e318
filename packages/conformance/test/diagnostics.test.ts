/** A driver's own diagnostics fail no requirement. */

import { createBackend } from "@engenho/sdk";
import { expect, test } from "vitest";
import { requirements, runSuite, type Subject } from "../src/index.ts";
import { memoryDriver } from "./correct/systems.ts";

function refuse(): never {
  throw new Error("not connected");
}

test.each<[string | undefined, (timer: unknown) => object]>([
  [undefined, () => ({ position: 5n, peers: new Set([1n]), absent: undefined })],
  ['the field "timer"', (timer) => ({ timer })],
  ['the field "pool"', () => ({ pool: { toJSON: refuse } })],
  ['the field "size"', () => Object.defineProperty({}, "size", { enumerable: true, get: refuse })],
  ["diagnostics() was left out (not connected)", refuse],
  ["a promise", async () => refuse()],
])("CORE-008 warns of %s", async (warning, fields) => {
  const open: Subject["open"] = () => {
    const timer = setInterval(() => {}, 60_000);
    const driver = {
      ...memoryDriver(),
      diagnostics: () => fields(timer) as Record<string, unknown>,
      close: async () => clearInterval(timer),
    };
    return createBackend(driver, { name: "odd" });
  };
  const options = { ids: ["CORE-005", "CORE-008", "CORE-092"], quick: true };
  const { exitStatus, subjects } = await runSuite([{ name: "odd", open }], requirements, options);
  expect(exitStatus).toBe(0);
  const warned = { id: "CORE-008", warnings: [expect.stringContaining(warning ?? "")] };
  expect(subjects[0]?.requirements.filter(({ warnings }) => warnings !== undefined)).toMatchObject(
    warning === undefined ? [] : [warned],
  );
});
