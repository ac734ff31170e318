#!/usr/bin/env node
/**
 * The `engenho` command. It has no static imports, because an old Node would fail on them before
 * the version check.
 */

const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);

// Both claim a version of Node, but lack the module hooks that load plugins.
const otherRuntime = ["Bun", "Deno"].find((name) => name.toLowerCase() in process.versions);

if (otherRuntime !== undefined) {
  console.error(`engenho: this command does not run on ${otherRuntime}: start it with Node`);
  process.exitCode = 1;
} else if (major > 22 || (major === 22 && minor >= 19)) {
  if (process.pid === 1) exitOnSignals();
  await import("./run-in-process.ts");
} else {
  console.error(
    `engenho: Node 22.19 or later is required, but this is ${process.version}: upgrade Node`,
  );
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
