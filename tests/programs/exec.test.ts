/**
 * `conformance --exec` finds planted bugs, works through wrappers, and tests stores on a server.
 */

import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { conformance, exclusiveExample, python, temporaryDirectory } from "./support.ts";

/** Writes the Python example with some replacements, and returns its directory. */
function variant(...replacements: readonly (readonly [string, string])[]): string {
  let source = readFileSync(exclusiveExample, "utf8");
  for (const [from, to] of replacements) {
    expect(source).toContain(from);
    source = source.replace(from, to);
  }
  const directory = temporaryDirectory();
  writeFileSync(join(directory, "driver.py"), source);
  return directory;
}

const command = `${python} -S driver.py`;
const commitAtExit = [
  ["with self.db:  # Commits", "if True:  # Commits"],
  ['"remove": store.remove})', '"remove": store.remove})\n    store.db.commit()'],
] as const;

test.for([
  { bug: "commits only at exit", id: "DUR-001", replacements: commitAtExit },
  {
    bug: "loses the pages after the first",
    id: "CORE-100",
    replacements: [[', "next": rowid', ""]],
  },
  {
    bug: "ignores case",
    id: "CORE-101",
    replacements: [["name TEXT,", "name TEXT COLLATE NOCASE,"]],
  },
  { bug: "has no lock", id: "CORE-017", replacements: [["PRAGMA locking_mode = EXCLUSIVE;", ""]] },
  { bug: "never replaces", id: "CORE-100", replacements: [["OR REPLACE", "OR IGNORE"]] },
] as const)("a program that $bug fails $id", async ({ id, replacements }) => {
  const { code, output } = await conformance(
    variant(...replacements),
    "--exec",
    command,
    "--filter",
    id,
  );
  expect(code, output).toBe(1);
  expect(output).toContain(`--exec '${command}' --filter ${id}`);
});

test("a crash kills the child of a wrapper too", async () => {
  const wrapped = ["--exec", `sh -c '${command}; exit'`, "--filter", "DUR-001"];
  const correct = await conformance(variant(), ...wrapped);
  expect(correct.code, correct.output).toBe(0);
  expect(await conformance(variant(...commitAtExit), ...wrapped)).toMatchObject({ code: 1 });
});

test("a program that cannot start is reported in one line", async () => {
  const { code, output } = await conformance(temporaryDirectory(), "--exec", "./missing");
  expect(code).toBe(2);
  expect(output).toMatch(/^conformance: cannot run: .*missing.* was not found.*$/m);
});

test("with --address, stores are copied and destroyed through the program", async () => {
  const directory = variant(
    [
      '        path = os.path.join(address, "store.db")',
      '        address = self.directory = address.removeprefix("db://")\n        path = os.path.join(address, "store.db")',
    ],
    ['"protocol": 1,', '"protocol": 1, "methods": ["copy", "destroy"],'],
    [
      '"remove": store.remove}',
      '"remove": store.remove,\n "copy": lambda to: shutil.copytree(store.directory, to[5:]) and None, "destroy": lambda: shutil.rmtree(store.directory)}',
    ],
    ["import os\n", "import os, shutil\n"],
  );
  const server = join(directory, "server");
  mkdirSync(server);
  const args = [
    "--address",
    `db://${server}/{store}?password=hunter2`,
    "--report",
    ".",
    "--filter",
    "/CORE-10[02]|DUR-001/",
    "--workers",
    "1",
  ];
  const { code, output } = await conformance(directory, "--exec", command, ...args);
  expect(code, output).toBe(0);
  expect(readdirSync(server)).toEqual([]);
  const report = readFileSync(join(directory, "conformance.json"), "utf8");
  expect(report).toContain("password=***");
  expect(output + report).not.toContain("hunter2");
});

test("passwords in the command stay out of the output and the report", async () => {
  const directory = variant(["OR REPLACE", "OR IGNORE"]);
  const exec = `${command} --password=hunter2 db://app:hunter2@host`;
  const { output } = await conformance(
    directory,
    "--exec",
    exec,
    "--filter",
    "CORE-100",
    "--report",
    ".",
  );
  expect(output).toContain("--password=***");
  expect(output + readFileSync(join(directory, "conformance.json"), "utf8")).not.toContain(
    "hunter2",
  );
});
