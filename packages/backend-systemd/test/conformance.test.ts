/** The suite, for units and for pods, over a real systemd. */

import { conformance } from "@engenho/conformance/vitest";
import { expect, test } from "vitest";

// Before the backend: the SDK keeps the functions of node:fs that it finds when it is loaded.
await import("./volatile-disk.ts");
const { problem } = await import("./support.ts");

test("there is a systemd to judge it on", ({ skip }) => {
  skip(problem !== undefined, problem);
  expect(problem).toBeUndefined();
});

// All stores share one systemd, which looks through all their files for each unit.
if (problem === undefined) {
  const { default: units, supervisedSubject: pods } = await import("../conformance.ts");
  const full = process.env["SOAK"] === "true";
  const settings = { seed: Number(process.env["SEED"]), timeoutMs: 120_000, full };
  for (const subject of [units, pods])
    conformance(subject, { ...settings, thoroughSeconds: full ? 10 : 0.5 });
}
