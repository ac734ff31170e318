/** The password of an address is also masked in what the suite says outside a check. */

import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { protectAddress } from "@engenho/sdk/internal";
import { afterEach, expect, onTestFinished, test } from "vitest";
import { pluginSubject, requirements, runSuite } from "../src/index.ts";
import { removeNoted } from "../src/run/leftovers.ts";
import { SubjectRecord } from "../src/run/subject-record.ts";
import { addressSubject } from "../src/subject/address-subject.ts";
import { programSubject } from "../src/subject/program/program-subject.ts";
import { safeText } from "../src/subject/safe-text.ts";
import { plugin } from "./fixtures/quoting-plugin.ts";
import { runCommand, runHere } from "./support/run-command.ts";

const password = "opensesame7";
const addressOf = (step: string): string => `quotes://app:${password}@${step}`;

// A process masks every address that it has seen.
afterEach(() => Reflect.get(globalThis, Symbol.for("engenho.conformance.addresses")).clear());

function makeDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), "passwords-test-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  return directory;
}

async function expectMasked(args: readonly string[]): Promise<void> {
  const directory = makeDirectory();
  const { stdout, stderr } = await runCommand(
    [...args, "--backend", "quotes=./test/fixtures/quoting-plugin.ts", "--report", directory],
    { TMPDIR: directory, XDG_CACHE_HOME: directory },
  );
  const files = readdirSync(directory, { withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name }) => readFileSync(join(directory, name), "utf8"));
  expect(stdout + stderr).toContain("*** was refused");
  expect([stdout, stderr, ...files].join()).not.toContain(password);
}

test.for(["notice", "crash"])("a run masks a plugin's %s", async (step) => {
  await expectMasked([addressOf(step), "--filter", "CORE-001", "--workers", "1", "--verbose"]);
});

test.for(["snapshot", "background"])("interop masks a %s error", async (step) => {
  await expectMasked(["interop", addressOf(step)]);
});

test("a run masks the error of a subject that cannot be imported", async () => {
  const file = join(makeDirectory(), "subject.mjs");
  writeFileSync(file, `throw new Error("${password} was refused");`);
  await expectMasked([file, addressOf("host"), "--verbose"]);
});

test("an obstacle is masked without the command too", async () => {
  const subject = await pluginSubject(plugin, addressOf("obstacle"));
  await expect(runSuite([subject], requirements.slice(0, 1))).rejects.toThrow("*** was refused");
});

test("a failed removal of leftovers is masked", async () => {
  const subject = await pluginSubject(plugin, addressOf("host"));
  // The error quotes this path, because it is not a directory.
  const notes = join(makeDirectory(), password);
  writeFileSync(notes, "");
  const lines: string[] = [];
  await removeNoted(subject, notes, "open", (line) => void lines.push(line));
  expect(lines).toEqual([expect.stringContaining("***")]);
});

test("a usage error masks an address in the wrong place", async () => {
  const { stderr } = await runHere(["memory:", "--workers", `db:pass=${password}`]);
  expect(stderr).toContain("db:pass=***");
  expect(stderr).not.toContain(password);
});

test("a report masks a subject's name, and errors that belong to no check", () => {
  protectAddress(addressOf("host"));
  const record = new SubjectRecord(addressOf("host"), []);
  record.errors.push(`${password} was refused`);
  expect(record.report()).toMatchObject({ name: "quotes://***@host", errors: ["*** was refused"] });
});

// A worker gets its subject without a command line.
const missing = "./no-such-program";
test.for([
  ["an address", () => addressSubject({ address: addressOf("host"), backends: [] })],
  ["a template", () => programSubject({ exec: missing, template: addressOf("host/{store}") })],
  // This comes last, because a process never forgets the value of a flag.
  [
    "a command",
    () => programSubject({ exec: `${missing} --password=${password}`, template: "db:{store}" }),
  ],
] as const)("the password in %s is masked from before its subject loads", async ([, load]) => {
  expect(safeText(password)).toBe(password);
  await expect(load()).rejects.toBeInstanceOf(Error);
  expect(safeText(password)).toBe("***");
});
