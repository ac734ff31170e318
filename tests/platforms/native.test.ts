/** The libraries and both commands, from source, on whichever platform runs the tests. */

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { conformanceBin, engenhoBin } from "@engenho/testbed";
import { afterAll, expect, test } from "vitest";
import { type CommandResult, runCommand } from "../run-command.ts";
import { expectCommandsToWork } from "./directory-commands.ts";

const directory = mkdtempSync(join(tmpdir(), "engenho-native-"));
afterAll(() => rmSync(directory, { recursive: true }));

function node(program: string, ...args: readonly string[]): Promise<CommandResult> {
  return runCommand(process.execPath, [program, ...args], directory);
}

test("files, sealed files and a directory store work", async () => {
  const durability = process.platform === "win32" ? "process" : "power-loss";
  expect((await node(join(import.meta.dirname, "library-program.ts"))).output).toBe(
    `durability ${durability}\n`,
  );
});

test("engenho works on a directory", async () => {
  await expectCommandsToWork((...args) => node(engenhoBin, ...args), directory);
});

// On Linux, the backend's own tests run the suite.
const part = process.platform === "linux" ? ["--filter", "DUR-001"] : [];

test("a directory passes the suite, with its kill tests", async () => {
  const { code, output } = await node(conformanceBin, "./", "--scenario-seconds=1", ...part);
  expect(code, output).toBe(0);
});
