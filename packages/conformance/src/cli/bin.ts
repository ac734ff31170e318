#!/usr/bin/env node
/**
 * The `conformance` command. It checks Node's version first, because older ones cannot load the
 * rest.
 */

const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);

// Both claim a version of Node, but lack the module hooks that load subjects.
const otherRuntime = ["Bun", "Deno"].find((name) => name.toLowerCase() in process.versions);

if (otherRuntime !== undefined) {
  process.stderr.write(`conformance: cannot run: this is ${otherRuntime}; start it with Node\n`);
  process.exitCode = 2;
} else if (major > 22 || (major === 22 && minor >= 19)) {
  await import("./start.ts");
} else {
  const reason = `this is Node ${process.versions.node}; 22.19 or newer is needed`;
  process.stderr.write(`conformance: cannot run: ${reason}\n`);
  process.exitCode = 2;
}
