/** `conformance ADDRESS`, and the worker processes that it uses. */

import type { ChildProcess } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { redactMessage } from "@engenho/sdk";
import { afterEach, beforeEach, expect, test } from "vitest";
import { shownAddress } from "../src/subject/shown-address.ts";
import type { Report } from "../src/verdict/report.ts";
import { type CommandRun, runCommand } from "./support/run-command.ts";

const password = "s3cr3t-w0rd";
const backend = "files=./test/fixtures/file-plugin.ts";

let root = "";
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "address-test-"));
  mkdirSync(join(root, "system/shop"), { recursive: true });
  mkdirSync(join(root, "tmp"));
  writeFileSync(join(root, "system/shop/precious"), "not an envelope");
});
afterEach(() => rmSync(root, { recursive: true }));

function run(
  bug: string,
  args: readonly string[],
  onStart?: (child: ChildProcess) => void,
): Promise<CommandRun> {
  const address = `files://app:${password}@localhost${root}/system/shop?bug=${bug}`;
  const all = [address, "--backend", backend, "--report", join(root, "reports"), ...args];
  return runCommand(all, { TMPDIR: join(root, "tmp"), XDG_CACHE_HOME: root }, onStart);
}

function readReport(): Report {
  return JSON.parse(readFileSync(join(root, "reports/conformance.json"), "utf8")) as Report;
}

function expectNothingChanged(): void {
  const files = readdirSync(join(root, "system"), { recursive: true, encoding: "utf8" });
  expect(files.toSorted()).toEqual(["shop", "shop/precious"]);
  const directories = readdirSync(join(root, "tmp"));
  expect(directories.filter((name) => name.startsWith("conformance-"))).toEqual([]);
}

test("tests scratch stores in workers, and says what needs a subject file", async () => {
  const args = ["--workers", "2", "--filter", "/^(CORE-(001|100|102)|DUR-012)$/"];
  const { status, stdout, stderr } = await run("none", args);
  expect(stderr).toBe("");
  expect(stdout).toContain("except for checks that need more hooks");
  expect(status).toBe(0);
  const { settings, subjects } = readReport();
  expect(settings?.workers).toBe(2);
  expect(subjects[0]?.requirements.map((each) => `${each.id} ${each.status}`)).toEqual([
    "CORE-001 passed",
    "CORE-100 passed",
    "CORE-102 passed",
    "DUR-012 skipped",
  ]);
  expectNothingChanged();
});

test("the password appears in no output, report or cache, even if the driver quotes it", async () => {
  const args = ["--workers", "2", "--filter", "/^CORE-10[02]$/", "--verbose"];
  const { status, stdout, stderr } = await run("quotes-address", args);
  expect(status).toBe(1);
  expect(stdout).toContain("cannot reach files://***@localhost");
  expect(stdout).toContain(`--backend ${backend} --filter CORE-100`);
  const written = readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !entry.parentPath.startsWith(join(root, "tmp")))
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), "utf8"));
  expect([stdout, stderr, ...written].join()).not.toContain(password);
  expectNothingChanged();
});

test.each(["1", "2"])("Ctrl-C with --workers %s reports and cleans up", async (workers) => {
  const args = ["--workers", workers, "--verbose"];
  const { status, stdout } = await run("none", args, (child) => {
    const onOutput = (text: string): void => {
      if (!/^passed /m.test(text)) return;
      child.stdout?.off("data", onOutput);
      // Under npm, one key press arrives twice.
      child.kill("SIGINT");
      child.kill("SIGINT");
    };
    child.stdout?.on("data", onOutput);
  });
  expect(status).toBe(130);
  expect(stdout).toMatch(/^subject +profile +result +passed .*not run/m);
  const { stopped, subjects } = readReport();
  expect(stopped).toBe("interrupted");
  expect(subjects[0]?.requirements.some((each) => each.status === "passed")).toBe(true);
  expect(subjects[0]?.requirements.some(({ notRun }) => notRun)).toBe(true);
  expectNothingChanged();
});

test("a worker that exits ends the run, and its stores are still removed", async () => {
  const { status, stderr } = await run("exits", ["--workers", "2", "--filter", "CORE-10"]);
  expect(stderr).toContain("a worker process exited with status 0");
  expect(status).toBe(2);
  expectNothingChanged();
});

test("a plugin whose scratch store is the real store is refused", async () => {
  const { status, stderr } = await run("no-scratch", []);
  expect(stderr).toContain("returned the store at the address itself");
  expect(status).toBe(2);
  expectNothingChanged();
});

test("an unknown scheme is refused without its password", async () => {
  const { status, stderr } = await runCommand([`nope://app:${password}@localhost/shop`]);
  expect(stderr).toContain("--backend nope=");
  expect(stderr).not.toContain(password);
  expect(status).toBe(2);
});

test("a store that fills in the default namespace passes the checks that omit one", async () => {
  const { status } = await runCommand([
    "memory:",
    "--workers",
    "1",
    "--filter",
    "/^CORE-0(3.|7[0-3])$/",
  ]);
  expect(status).toBe(0);
});

test("a directory is tested with the filesystem backend and left as it was", async () => {
  const address = `dir:${root}/system/shop?durability=process`;
  const { status, stdout } = await runCommand([address, "--filter", "CORE-100"]);
  expect(stdout).toMatch(/ core +conformant +1 /);
  expect(status).toBe(0);
  expectNothingChanged();
});

test("the command that repeats a failure keeps a user name and a switch", async () => {
  const address = `files://shop@localhost${root}/system/shop?bug=quotes-address&getServerKey=true`;
  const args = [address, "--backend", backend, "--filter", "CORE-040"];
  const { stdout } = await runCommand(args, { XDG_CACHE_HOME: root });
  expect(stdout).toContain(`'${address}' --backend ${backend} --filter CORE-040`);
});

test("the value of a switch is not masked in messages", () => {
  const address = "db://app:hunter2@host?getServerKey=true&auth=1";
  expect(redactMessage("steps: true, seed 1, hunter2", address)).toBe("steps: true, seed 1, ***");
});

test.each([
  ["db://hunter2@host", "db://HOST"],
  ["db://hunter2@host", "db://[USER:PASSWORD@]HOST"],
  ["db://hunter2AbCdEfGhIjKlMnOp@host", "db://user@host"],
  ["db://app:hunter2@host", "db://user@host"],
  ["db://app%3Ahunter2@host", "db://user@host"],
  ["db://app@corp:hunter2@host", "db://user@host"],
  ["db://app@host?useKey=true&token=hunter2", "db://user@host"],
  ["db://app@host?useKey=true;pwd=hunter2", "db://user@host"],
])("%s stays masked if the help says %s", (address, form) => {
  expect(shownAddress(address, [[form, "a store"]])).not.toContain("hunter2");
});

test("the reports name the package of the plugin, and not that of the directory", async () => {
  const module = join(root, "mine/dist/plugin.mjs");
  const fixture = new URL("fixtures/file-plugin.ts", import.meta.url);
  mkdirSync(join(module, ".."), { recursive: true });
  writeFileSync(join(root, "mine/package.json"), '{ "name": "mine", "version": "1.2.3" }');
  writeFileSync(join(root, "mine/dist/package.json"), '{ "type": "module" }');
  writeFileSync(module, `export { plugin } from ${JSON.stringify(fixture.href)};`);
  const args = ["--filter", "CORE-001", "--report", join(root, "reports")];
  const address = `files://localhost${root}/system/shop?bug=none`;
  const { status, stderr } = await runCommand([address, "--backend", `files=${module}`, ...args]);
  expect(status, stderr).toBe(0);
  expect(readReport().subjects[0]?.package).toEqual({ name: "mine", version: "1.2.3" });
  for (const file of ["conformance.md", "conformance.html"])
    expect(readFileSync(join(root, "reports", file), "utf8")).toContain("mine@1.2.3");
});
