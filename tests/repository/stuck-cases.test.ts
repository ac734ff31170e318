/** A test that times out says which generated case to repeat. */

import { spawnSync } from "node:child_process";
import { mkdtempDisposable, readFile, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";

const repository = join(import.meta.dirname, "../..");

// The cases before the stuck one never yield to a timer, so the limit cannot end those.
const stuckTests = `
import * as fc from "fast-check";
import { test } from "vitest";

const forEver = new Promise(() => {});
const examples = [[10], [11], [12], [13]];
const check = (holds, options) => fc.assert(fc.property(fc.nat(), holds), options);

test("stuck", () => check(async (number) => number !== 12 || forEver, { examples }));
test("replayed", () => check(async (number) => number !== 12 || forEver, { examples, path: "2" }));
test("shrinking", () => {
  let calls = 0;
  return check(async () => {
    if (++calls > 2) await forEver;
    if (calls === 2) throw new Error("the first failure");
  });
});
test("plain", () => forEver);
test("wrong", () => check(async () => false));
`;

test("a timeout reports the seed, and the path and input of the running case", async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), "engenho-stuck-"));
  const setupFiles = [join(repository, "tools/tests/seed-properties.ts")];
  const config = { cacheDir: "cache", test: { setupFiles, testTimeout: 300 } };
  await symlink(join(repository, "node_modules"), join(directory.path, "node_modules"), "junction");
  await writeFile(join(directory.path, "stuck.test.js"), stuckTests);
  await writeFile(
    join(directory.path, "vitest.config.mjs"),
    `export default ${JSON.stringify(config)};`,
  );
  const vitest = join(repository, "node_modules/vitest/vitest.mjs");
  spawnSync(process.execPath, [vitest, "run", "--reporter=json", "--outputFile=result.json"], {
    cwd: directory.path,
    env: { ...process.env, SEED: "7", SOAK: "true" },
  });
  const [stuck, replayed, shrinking, plain, wrong] = JSON.parse(
    await readFile(join(directory.path, "result.json"), "utf8"),
  ).testResults[0].assertionResults.map(({ failureMessages }: { failureMessages: string[] }) =>
    failureMessages.join("\n"),
  );
  expect(stuck).toMatch(/SEED=7 SOAK=true\.\n.*path: "2".* \d+ ms\.\nInput: \[12\]/);
  expect(replayed).toContain("Input: [12]");
  expect(shrinking).toMatch(/path: "1".*\n.*the first failure/);
  expect(plain).toContain("SEED=7");
  expect(plain).not.toContain("Input");
  expect(wrong).toContain("seed: 7");
  expect(wrong).not.toContain("did not end");
});
