/** The commands as the first process of a container, under its limits, and on other runtimes. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { conformanceBin, engenhoBin } from "@engenho/testbed";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { type CommandResult, runCommand } from "../run-command.ts";

const packages = join(import.meta.dirname, "../../packages");
const inMemory = join(packages, "conformance/subjects/in-memory.ts");

/** Arguments of unshare(1) that make its program PID 1. */
const asFirstProcess = ["--map-root-user", "--pid", "--fork", "--kill-child", "--mount-proc"];

const directory = mkdtempSync(join(tmpdir(), "engenho-container-"));
afterAll(() => rmSync(directory, { recursive: true }));

function node(args: readonly string[], variables: object = {}): Promise<CommandResult> {
  return runCommand(process.execPath, args, directory, { ...process.env, ...variables });
}

test("as PID 1, engenho ends on SIGTERM while it waits for input", async () => {
  const command = [process.execPath, engenhoBin, "apply", "-f", "-", "--store", "memory:"];
  const unshare = spawn("unshare", [...asFirstProcess, ...command], { cwd: directory });
  onTestFinished(() => void unshare.kill("SIGKILL"));
  const closed = once(unshare, "close");
  // More than a pipe holds, so the write ends only once the command reads.
  await new Promise((resolve) => unshare.stdin.write("#".repeat(2 ** 21), resolve));
  const child = readFileSync(`/proc/${unshare.pid}/task/${unshare.pid}/children`, "latin1");
  process.kill(Number.parseInt(child), "SIGTERM");
  expect(await closed).toEqual([143, null]);
});

test("as PID 1, the suite ends when a subject blocks the event loop", async () => {
  const watchdog = join(packages, "conformance/src/stores/timing/watchdog.ts");
  const source = `import { startWatchdog } from ${JSON.stringify(watchdog)};
    startWatchdog(50);
    for (;;);`;
  writeFileSync(join(directory, "blocked.mjs"), source);
  const args = [...asFirstProcess, process.execPath, "blocked.mjs"];
  const { code, output } = await runCommand("unshare", args, directory);
  expect(output).toMatch(/^conformance: the subject blocked the event loop[^\n]*\n$/);
  expect(code).toBe(137);
});

test("without a writable TMPDIR, the suite says what it needs", async () => {
  const variables = { TMPDIR: "/proc", TSX_DISABLE_CACHE: "1" };
  const { code, output } = await node([conformanceBin, inMemory], variables);
  expect(output).toContain("set TMPDIR to a writable directory");
  expect(code).toBe(2);
});

test("with a low limit on open files, the result is inconclusive", async () => {
  const source = `import { openSync, closeSync } from "node:fs";
    import subject from ${JSON.stringify(inMemory)};
    let opened = 0;
    export default { name: "hungry", open(context) {
      // The first store only shows its capabilities.
      const files = [];
      try {
        while (opened > 0 && files.length < 500) files.push(openSync("/dev/null"));
      } finally {
        opened++;
        for (const file of files) closeSync(file);
      }
      return subject.open(context);
    } };`;
  writeFileSync(join(directory, "hungry.mjs"), source);
  const command = [process.execPath, conformanceBin, "./hungry.mjs", "--filter", "CORE-001"];
  const { code, output } = await runCommand("prlimit", ["--nofile=256", ...command], directory);
  expect(output).toContain("run ulimit -n 1024");
  expect(code).toBe(2);
});

test.each([
  { program: engenhoBin, runtime: "Bun", version: "1.4.9" },
  { program: engenhoBin, runtime: "Deno", version: "2.9.5" },
  { program: conformanceBin, runtime: "Bun", version: "1.4.9" },
  { program: conformanceBin, runtime: "Deno", version: "2.9.5" },
])("$runtime $version is refused in one line", async ({ program, runtime, version }) => {
  const claim = `data:text/javascript,process.versions.${runtime.toLowerCase()} = "${version}"`;
  const { code, output } = await node(["--import", claim, program, "--help"]);
  expect(output).toMatch(new RegExp(`^.*${runtime}.* or (?:later|newer) is .*\\n$`));
  expect(output).toContain(version);
  expect(code).not.toBe(0);
});
