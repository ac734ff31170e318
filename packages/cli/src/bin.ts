#!/usr/bin/env node
/**
 * The `engenho` command. It checks the runtime's version first, because older ones cannot load the
 * rest.
 */

import { whyTooOld } from "@engenho/sdk/internal/runtime-version";

const refusal = whyTooOld();
if (refusal === undefined) {
  if (process.pid === 1) exitOnSignals();
  await import("./run-in-process.ts");
} else {
  console.error(`engenho: ${refusal}`);
  process.exitCode = 1;
}

/** The first process of a container ignores every signal for which it has no handler. */
function exitOnSignals(): void {
  for (const [signal, status] of Object.entries({ SIGHUP: 129, SIGINT: 130, SIGTERM: 143 })) {
    process.on(signal, () => {
      // A command that stops in order, such as serve, has a listener of its own.
      if (process.listenerCount(signal) === 1) process.exit(status);
    });
  }
}
