/** The suite's names lead nowhere if a backend uses them as paths. No test here follows one. */

import {
  existsSync,
  mkdtempDisposableSync,
  readdirSync,
  realpathSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { basename, join, sep, win32 } from "node:path";
import { createInMemoryBackend, wrapBackend } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { impossiblePath, staysInside } from "../src/checks/fixtures/stays-inside.ts";
import { invalidFields, weirdNames } from "../src/checks/fixtures/weird-names.ts";
import { requirements, type Subject } from "../src/index.ts";
import { collidingReferences } from "../src/requirements/core/colliding-references.ts";
import { runAll } from "./support/fake-backend.ts";
import { runCommand } from "./support/run-command.ts";

test.each(["..", "../a", "a/../..", "..\\a", "..%2Fa", "%2e%2e", "..%252F", "/a", "\\a", "%2Fa"])(
  "%s is no name to send",
  (text) => expect(staysInside(text)).toBe(false),
);

test.each(["...", "..a", "a/..", "a/../..b"])("a part of %s climbs", (text) =>
  expect(staysInside(text)).toBe(false),
);

test.each(["~", "~/a", "$HOME", "F:", "c:a", " /a"])(
  "nor is %s, which some systems expand",
  (text) => expect(staysInside(text)).toBe(false),
);

test("of the fixed names, only one leaves a directory, and no file can have it", () => {
  const fields = collidingReferences.flat().flatMap((ref) => Object.values(ref));
  const all = [...weirdNames, ...invalidFields.map(({ value }) => value), ...fields];
  expect(all.filter((text) => !staysInside(text))).toEqual([impossiblePath]);
  expect(() => writeFileSync(impossiblePath, "")).toThrow(/ENOTDIR|ENOENT|EINVAL/);
});

/** Returns the fields of every reference that this requirement applies or gets. */
async function fieldsIn(id: string, hasFiles: boolean, hooks: Partial<Subject> = {}, seed = 1) {
  const fields = new Set<string>();
  const directories = new Set<string>();
  const subject: Subject = {
    name: "recording",
    ...hooks,
    async open({ directory }) {
      directories.add(directory);
      if (hasFiles) writeFileSync(join(directory, "version"), "");
      const inner = await createInMemoryBackend();
      return wrapBackend(inner, {
        async apply(format, body, options) {
          const result = await inner.apply(format, body, options);
          for (const field of Object.values(result.ref)) fields.add(field);
          return result;
        },
        get(ref, format, options) {
          for (const field of Object.values(ref)) fields.add(field);
          return inner.get(ref, format, options);
        },
      });
    },
  };
  const [result] = (await runAll(requirements, subject, { ids: [id], seed })).requirements;
  expect(result?.status).toBe("passed");
  return { fields: [...fields], directories: [...directories], result };
}

test.each([1, 2, 3])("generated names stay inside with seed %d", async (seed) => {
  const { fields } = await fieldsIn("CORE-033", false, {}, seed);
  expect(fields.length).toBeGreaterThan(50);
  const resolved = fields.map((field) => win32.resolve("A:\\store", field.replaceAll("%2F", "/")));
  expect(resolved.filter((path) => !/^(?:A:\\store|B:)/i.test(path))).toEqual([]);
});

const climbing = (fields: readonly string[]): string[] =>
  fields.filter((field) => field.split(/[/\\]|%2F/).at(-1) === ".." || field.startsWith(".."));

test.each([
  ["has its files in its directory", true],
  ["is in memory", false],
])('a store that %s gets ".." and "../a"', async (_, hasFiles) => {
  const { fields } = await fieldsIn("CORE-035", hasFiles);
  expect(fields).toEqual(expect.arrayContaining(["..", expect.stringMatching(/^\.\.\//)]));
});

test("no part of a name climbs out of a store that also keeps data elsewhere", async () => {
  const { fields } = await fieldsIn("CORE-035", true, { cleanup: async () => {} });
  expect(fields).toContain("a/../bystander");
  expect(climbing(fields)).toEqual([]);
});

test("no part of a name climbs out of the enclosure, which goes with its store", async () => {
  const { fields, directories } = await fieldsIn("CORE-035", true);
  const directory = directories.at(-1) ?? "";
  const enclosure = join(realpathSync(tmpdir()), basename(directory));
  const cuts = climbing(fields).flatMap((field) =>
    Array.from(field, (_, index) => field.slice(0, index + 1).replaceAll(/\\|%2F/g, "/")),
  );
  expect(cuts).toContain("../..");
  expect(cuts.filter((cut) => !join(directory, cut, cut).startsWith(enclosure + sep))).toEqual([]);
  expect(existsSync(enclosure)).toBe(false);
});

test("a correct store whose files are named after its resources passes", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "named-files-"));
  const args = [`dir:${folder.path}/shop`, "--filter", "CORE-034,CORE-035"];
  const { status, stdout } = await runCommand(args);
  expect(status, stdout).toBe(0);
});

test("a long temporary directory leaves out no name", async () => {
  const usual = await fieldsIn("CORE-035", true);
  using folder = mkdtempDisposableSync(join(tmpdir(), "long-".repeat(40)));
  for (const name of ["TMPDIR", "TEMP"]) vi.stubEnv(name, folder.path);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { fields } = await fieldsIn("CORE-035", true);
  expect(climbing(fields)).toEqual(climbing(usual.fields));
  expect(readdirSync(folder.path)).toEqual([]);
});
