/** The suite's names lead nowhere if a backend uses them as paths. No test here follows one. */

import { existsSync, mkdtempDisposableSync, readdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, win32 } from "node:path";
import { createInMemoryBackend, wrapBackend } from "@engenho/sdk";
import { expect, onTestFinished, test, vi } from "vitest";
import { impossiblePath, staysInside } from "../src/checks/fixtures/stays-inside.ts";
import { invalidFields, weirdNames } from "../src/checks/fixtures/weird-names.ts";
import { requirements, type Subject } from "../src/index.ts";
import { collidingReferences } from "../src/requirements/core/colliding-references.ts";
import { runAll } from "./support/fake-backend.ts";

test.each(["..", "../a", "a/../..", "..\\a", "..%2Fa", "%2e%2e", "..%252F", "/a", "\\a", "%2Fa"])(
  "%s is no name to send",
  (text) => expect(staysInside(text)).toBe(false),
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

test.each([
  ["has its files in its directory", true, {}, true],
  ["has no files there", false, {}, false],
  ["also keeps data elsewhere", true, { cleanup: async () => {} }, false],
])('whether ".." is tried on a store that %s', async (_, hasFiles, hooks, isTried) => {
  expect((await fieldsIn("CORE-035", hasFiles, hooks)).fields.includes("..")).toBe(isTried);
});

test("the decoy goes with its store", async () => {
  const { directories } = await fieldsIn("CORE-035", true);
  const enclosure = dirname(directories.at(-1) ?? "");
  expect(enclosure).toMatch(/conformance-\w{6}$/);
  expect(existsSync(enclosure)).toBe(false);
});

test("a temporary directory that is too long for a name gives a note, and no failure", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "long-".repeat(40)));
  for (const name of ["TMPDIR", "TEMP"]) vi.stubEnv(name, folder.path);
  onTestFinished(() => void vi.unstubAllEnvs());
  const { result } = await fieldsIn("CORE-034", true);
  expect(result?.notes).toEqual([expect.stringContaining("use a shorter TMPDIR")]);
  expect(readdirSync(folder.path)).toEqual([]);
});
