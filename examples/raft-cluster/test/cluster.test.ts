/** The example runs to completion and cleans up after itself. */

import { execFile } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { etcd, serverForTests } from "@engenho/testbed";
import { describe, expect, onTestFinished, test } from "vitest";

const server = await serverForTests(etcd);
const cwd = join(import.meta.dirname, "..");

/** Runs the example with its own temporary directory. */
async function run(program: string) {
  const directory = mkdtempSync(join(tmpdir(), "engenho-example-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const args = ["--conditions=@engenho/source", "main.ts", program];
  const env = { ...process.env, TMPDIR: directory };
  const result = await promisify(execFile)(process.execPath, args, { cwd, env }).catch(
    (error: { readonly code: number; readonly stdout: string; readonly stderr: string }) => error,
  );
  return { directory, ...result };
}

/** The command lines of all processes that mention a directory. */
function processesIn(directory: string): readonly string[] {
  const pids = readdirSync("/proc").filter((name) => /^\d+$/.test(name));
  return pids.map(commandLine).filter((command) => command.includes(directory));
}

function commandLine(pid: string): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, "latin1");
  } catch {
    return ""; // the process has exited
  }
}

describe("the cluster of three", { timeout: 120_000 }, () => {
  test.skipIf(server === undefined)("survives the loss of a node and cleans up", async () => {
    const { stdout, stderr, directory } = await run(server?.path ?? "");
    expect(stdout.trimEnd().split("\n"), stderr).toEqual([
      "three nodes are up",
      'node 1 applied "hello", and node 2 saw it',
      'node 3 was killed; node 2 applied "still here", and node 1 saw it',
      "node 3 restarted from its directory and caught up",
      "all nodes have stopped",
    ]);
    expect(readdirSync(directory)).toEqual([]);
    expect(processesIn(directory)).toEqual([]);
  });

  test("explains how to install etcd if it is missing, and cleans up", async () => {
    const { directory, ...failure } = await run("/no/such/etcd");
    expect(failure).toMatchObject({ code: 1, stdout: "" });
    expect(failure.stderr).toContain("https://etcd.io/docs/latest/install/");
    expect(readdirSync(directory)).toEqual([]);
    expect(processesIn(directory)).toEqual([]);
  });
});
