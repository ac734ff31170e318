#!/usr/bin/env node
/**
 * The `conformance` command. It checks the runtime's version first, because older ones cannot load
 * the rest.
 */

import { whyTooOld } from "@engenho/sdk/internal/runtime-version";

const refusal = whyTooOld();
if (refusal === undefined) {
  await import("./start.ts");
} else {
  process.stderr.write(`conformance: cannot run: ${refusal}\n`);
  process.exitCode = 2;
}
