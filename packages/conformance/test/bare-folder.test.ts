/** A run in a folder is never taken for a test of the code in that folder. */

import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PluginRegistry, shellQuote } from "@engenho/sdk/internal";
import { afterEach, beforeEach, expect, test } from "vitest";
import { loadTargets } from "../src/cli/targets.ts";
import { runCommand } from "./support/run-command.ts";

const notice = "tested the shipped directory backend";

let folder = "";
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), "my code-"))));
afterEach(() => rmSync(folder, { recursive: true }));

const quoted = (name: string): string => shellQuote(join(folder, name));

test.each([
  ["python", () => `--exec ${shellQuote(quoted("driver.py"))}`],
  ["go", () => `--exec ${shellQuote(quoted("driver"))}`],
  ["backend/src", () => `--backend SCHEME=${quoted("plugin.ts")}`],
])("the folder of the template %s is refused, but not its address", async (template, advice) => {
  cpSync(new URL(`../templates/${template}`, import.meta.url), folder, { recursive: true });
  await expect(loadTargets([folder], [])).rejects.toThrow(advice());
  await expect(loadTargets([folder], [])).rejects.toThrow(`write ${shellQuote(`dir:${folder}`)}`);
  expect(await loadTargets([`dir:${folder}`], [])).toHaveLength(1);
});

test("a store is accepted, whatever files lie there", async () => {
  const { location } = await new PluginRegistry({ from: import.meta.url }).resolve(folder);
  const store = await location.open({ create: true, defaultNamespace: "default" });
  await store.close();
  for (const name of ["package.json", "driver.py"]) writeFileSync(join(folder, name), "{}");
  expect(await loadTargets([folder], [])).toHaveLength(1);
});

test("any other folder gets one line before the verdict, and an address gets none", async () => {
  writeFileSync(join(folder, "Cargo.toml"), "");
  const { status, stdout } = await runCommand([folder, `dir:${folder}/a`, "--filter", "CORE-001"]);
  expect(status).toBe(0);
  expect(stdout.split(notice)).toHaveLength(2);
  expect(stdout.trimEnd().split("\n").slice(-3)).toEqual([
    expect.stringContaining(`${notice} in ${folder},`),
    "",
    expect.stringMatching(/^Conformant in what was selected: dir:/),
  ]);
});

test("interop prints that line too", async () => {
  const { status, stdout } = await runCommand(["interop", folder]);
  expect(status).toBe(0);
  expect(stdout).toContain(notice);
});
