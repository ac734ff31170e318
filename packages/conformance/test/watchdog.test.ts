/** The thread that kills a process whose event loop is blocked. */

import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { runCommand } from "./support/run-command.ts";

const watchdog = new URL("../src/stores/timing/watchdog.ts", import.meta.url).href;

let directory = "";
beforeEach(() => void (directory = mkdtempSync(join(tmpdir(), "watchdog-test-"))));
afterEach(() => rmSync(directory, { recursive: true }));

/** Runs a program that starts a watchdog, and then blocks for this many milliseconds. */
function block(milliseconds: number, options: readonly string[], env: NodeJS.ProcessEnv = {}) {
  const program = join(directory, "program.mjs");
  const source = `import { startWatchdog } from ${JSON.stringify(watchdog)};
    startWatchdog(50);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ${milliseconds});`;
  writeFileSync(program, source);
  const settings = { env: { ...process.env, ...env }, encoding: "utf8" } as const;
  return spawnSync(process.execPath, [...options, program], settings);
}

test("it runs no preload", () => {
  const preloads = ["a.cjs", "b.cjs"].map((name) => join(directory, name));
  for (const path of preloads) writeFileSync(path, 'require("node:fs").writeSync(1, "preload\\n")');
  const env = { NODE_OPTIONS: `--require ${preloads[1]}` };
  const { stdout, signal } = block(Infinity, [`--require=${preloads[0]}`], env);
  expect({ stdout, signal }).toEqual({ stdout: "preload\npreload\n", signal: "SIGKILL" });
});

test("it leaves a debugged process alone", () => {
  expect(block(3_000, ["--inspect=127.0.0.1:0"])).toMatchObject({ status: 0 });
});

test("it blames the subject only while one of its calls is running", async () => {
  const args = ["test/fixtures/blocks-later.ts", "--timeout", "0.3"];
  const { stderr } = await runCommand(args, { TMPDIR: directory, XDG_CACHE_HOME: directory });
  expect(stderr).toMatch(/^conformance: the event loop was blocked for 3 s while no call of the/);
  expect(stderr).toContain("by a watch, a hook, a timer or the suite");
});

test("DUR-027 does not wake it for a store with many similar files", async () => {
  const args = ["test/fixtures/many-pages.ts", "--quick", "--filter=DUR-027", "--timeout", "5"];
  const environment = { TMPDIR: directory, XDG_CACHE_HOME: directory };
  expect(await runCommand(args, environment)).toMatchObject({ status: 0, stderr: "" });
});
