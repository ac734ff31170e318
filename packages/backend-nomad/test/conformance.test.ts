/**
 * The conformance suite on a real Nomad server with default limits: quick mode, or full size with
 * `SOAK=true`.
 */

import { conformance } from "@engenho/conformance/vitest";
import { expect, test } from "vitest";
import { server } from "./support.ts";

const settings = { strict: true, seed: Number(process.env["SEED"]), timeoutMs: 120_000 };
const size = process.env["SOAK"] === "true" ? {} : { quick: true };

test.skipIf(server === undefined)("the server is a real Nomad", () => {
  expect(server?.version).toMatch(/^\d+\.\d+/);
});

if (server !== undefined)
  conformance((await import("../conformance.ts")).default, { ...settings, ...size });
