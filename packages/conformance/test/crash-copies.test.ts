/** A hook's copy that loses a race, or fails, is not blamed on the backend. */

import { cpSync, mkdirSync, readdirSync, renameSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { requirements, type Subject } from "../src/index.ts";
import correct from "./fixtures/killed/correct.ts";
import { runAll, runOne } from "./support/fake-backend.ts";

test.each([
  ["after it was listed", 4],
  ["into a directory that is already copied", 3],
])("cpSync is repeated if a file is renamed %s", async (_, moment) => {
  let copied: string[] = [];
  const crash: Subject["crash"] = ({ directory }, survivor) => {
    for (const name of ["a", "b"]) {
      mkdirSync(join(directory, name));
      writeFileSync(join(directory, name, "file"), "data");
    }
    // The filter sees the root, and then each directory and its file. It acts for another thread.
    const seen: string[] = [];
    const filter = (path: string): boolean => {
      seen.push(path);
      if (seen.length === moment + 1) renameSync(`${seen[3]}/file`, `${seen[1]}/moved`);
      return true;
    };
    cpSync(directory, survivor.directory, { recursive: true, filter });
    copied = readdirSync(survivor.directory, { recursive: true, encoding: "utf8" });
    return correct.open(survivor);
  };
  const report = await runOne(async (store) => void (await store.crash()), { ...correct, crash });
  expect(report.message).toBeUndefined();
  expect(copied.map((path) => basename(path)).sort()).toEqual(["a", "b", "file", "moved"]);
});

test("a file that the hook leaves out may keep changing", async () => {
  const crash: Subject["crash"] = ({ directory }, survivor) => {
    const filter = (path: string): boolean => {
      writeFileSync(join(directory, "LOG"), "a line\n", { flag: "a" });
      return basename(path) !== "LOG";
    };
    cpSync(directory, survivor.directory, { recursive: true, filter });
    return correct.open(survivor);
  };
  const report = await runOne(async (store) => void (await store.crash()), { ...correct, crash });
  expect(report.status).toBe("passed");
});

const crashing = requirements.filter(({ id }) => ["CORE-102", "CORE-103", "DUR-003"].includes(id));

test("a copy that fails is inconclusive, and names the hook", async () => {
  const crash: Subject["crash"] = async ({ directory }, survivor) => {
    cpSync(join(directory, "misspelt"), survivor.directory, { recursive: true });
    return await correct.open(survivor);
  };
  const report = await runAll(crashing, { ...correct, crash });
  const expected = { notJudged: true, message: expect.stringMatching(/ENOENT.*fault of the hook/) };
  expect(report.requirements).toMatchObject([expected, expected, expected]);
});

test("a copy that does not open is still a failure", async () => {
  const crash: Subject["crash"] = (_, survivor) =>
    correct.open({ ...survivor, directory: join(survivor.directory, "missing") });
  const report = await runAll(crashing, { ...correct, crash });
  expect(report.requirements.map(({ status }) => status)).toEqual(["failed", "failed", "failed"]);
});
