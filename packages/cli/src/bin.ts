#!/usr/bin/env node
/** The `engenho` command. It has no static imports, because an old Node would fail on them before the version check. */

const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);

if (major > 22 || (major === 22 && minor >= 19)) {
  await import("./run-in-process.ts");
} else {
  console.error(
    `engenho: Node 22.19 or later is required, but this is ${process.version}: upgrade Node`,
  );
  process.exitCode = 1;
}
