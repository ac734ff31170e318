/** Which edits of a real checkout outdate which pieces of the soak. */

import { execFileSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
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
  ["examples/redis/src/a.ts", startingWith("tests")],
  ["tools/libraries/drivers/a.ts", startingWith("libraries")],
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

test("committing an edit outdates nothing", () => {
  const first = commitOf(checkout);
  write("packages/sdk/src/index.ts", "second");
  write("packages/sdk/src/added.ts", "second");
  expect(commitOf(checkout)).toBe(`${first}-dirty`);
  expect(outdatedBy(commit)).toEqual([]);
  expect(commitOf(checkout)).not.toContain(first);
});
