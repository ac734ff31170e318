/** The conformance suite for units and for Pods, on a real systemd. */

import { conformance } from "@engenho/conformance/vitest";
import { test } from "vitest";

// Import this before the backend: it patches node:fs, and the SDK captures those functions when it
// loads.
await import("./volatile-disk.ts");
const { problem } = await import("./support.ts");

// oxlint-disable-next-line vitest/no-conditional-tests, vitest/expect-expect -- It only reports the skip.
if (problem !== undefined) test("the suite on systemd", ({ skip }) => skip(problem));

// All stores share one systemd, which scans all their files whenever it loads a unit.
if (problem === undefined) {
  const { default: units, supervisedSubject: pods } = await import("../conformance.ts");
  const full = process.env["SOAK"] === "true";
  const settings = { seed: Number(process.env["SEED"]), timeoutMs: 120_000, full };
  const size = full ? { thoroughSeconds: 10 } : { quick: true };
  conformance(units, { ...settings, strict: true, ...size });
  // This subject is no module's default export, which `strict` demands for the kill tests.
  conformance(pods, { ...settings, ...size });
}
