/** Which edits of a real checkout outdate which pieces of the soak. */

import { execFileSync, spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { commitOf, sourcesOf } from "../../tools/soak/checkout.ts";
import { pieces } from "../../tools/soak/pieces.ts";
import { shardOf } from "../../tools/tests/long-files-first.ts";

const all = Object.keys(pieces);
const startingWith = (...kinds: string[]) =>
  all.filter((name) => kinds.some((kind) => name.startsWith(kind)));

let checkout: string;

function write(file: string, text: string) {
  mkdirSync(dirname(join(checkout, file)), { recursive: true });
  writeFileSync(join(checkout, file), text);
}

function commit() {
  const author = ["-c", "user.name=test", "-c", "user.email=test@example.invalid"];
  execFileSync("git", ["add", "--all"], { cwd: checkout });
  execFileSync("git", [...author, "commit", "--no-gpg-sign", "-qm", "Edit"], { cwd: checkout });
}

function outdatedBy(edit: () => void) {
  const before = all.map((piece) => sourcesOf(checkout, piece));
  edit();
  return all.filter((piece, index) => sourcesOf(checkout, piece) !== before[index]);
}

beforeEach(() => {
  checkout = mkdtempSync(join(tmpdir(), "engenho-checkout-"));
  execFileSync("git", ["init", "--quiet"], { cwd: checkout });
  write(".gitignore", "dist/\n");
  write("packages/sdk/src/index.ts", "first");
  commit();
});

afterEach(() => rmSync(checkout, { recursive: true }));

const testFile = "packages/sdk/test/new.test.ts";

test.each([
  ["packages/sdk/src/index.ts", all],
  ["pnpm-lock.yaml", all],
  ["packages/conformance/mutants/a.ts", startingWith("tests", "mutants", "libraries", "faults")],
  ["packages/backend-raft/src/a.ts", startingWith("tests", "faults")],
  ["packages/cli/package.json", startingWith("tests")],
  ["tools/bundle/a.ts", startingWith("tests")],
  ["tools/tests/long-files.ts", startingWith("tests")],
  ["tools/libraries/drivers/a.ts", startingWith("tests", "libraries")],
  ["packages/sdk/test/hostile/a.ts", ["fuzz"]],
  [testFile, [`tests-${shardOf(testFile, startingWith("tests").length)}`]],
  ["packages/sdk/test/support/a.ts", []],
  ["packages/sdk/CHANGELOG.md", []],
  ["packages/sdk/dist/index.js", []],
  ["tests/released/099-0123abcd/release.json", []],
])("an edit of %s outdates the pieces that test it", (file, outdated) => {
  expect(outdatedBy(() => write(file, "second"))).toEqual(outdated);
});

test("a deleted file outdates its pieces before that is committed", () => {
  expect(outdatedBy(() => rmSync(join(checkout, "packages/sdk/src/index.ts")))).toEqual(all);
});

test("a renamed file outdates its pieces", () => {
  const source = join(checkout, "packages/sdk/src");
  expect(outdatedBy(() => renameSync(`${source}/index.ts`, `${source}/main.ts`))).toEqual(all);
});

test("the command gives status 1 if the sources are edited while a piece runs", () => {
  const main = join(import.meta.dirname, "../../tools/soak/main.ts");
  const fuzzWith = (script: string) => {
    writeFileSync(join(checkout, "package.json"), JSON.stringify({ scripts: { fuzz: script } }));
    return spawnSync(process.execPath, [main, "fuzz"], { cwd: checkout, encoding: "utf8" });
  };
  expect(fuzzWith("true").status).toBe(0);
  expect(fuzzWith("echo >> packages/sdk/src/index.ts")).toMatchObject({
    status: 1,
    stdout: expect.stringMatching(/fuzz +outdated +\w+-dirty/),
  });
});

test("committing an edit outdates nothing", () => {
  const first = commitOf(checkout);
  write("packages/sdk/src/new.ts", "second");
  expect(commitOf(checkout)).toBe(`${first}-dirty`);
  expect(outdatedBy(commit)).toEqual([]);
  expect(commitOf(checkout)).not.toContain(first);
});
