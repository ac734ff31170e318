/** A property whose `fc.assert` is not awaited passes, so the linter has to refuse it. */

import { spawnSync } from "node:child_process";
import { copyFile, mkdtempDisposable, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";

const repository = join(import.meta.dirname, "../..");

const properties = `import * as fc from "fast-check";
import { test } from "vitest";

const property = fc.property(fc.nat(), async () => false);

test("awaited", async () => {
  await fc.assert(property);
});
test("returned", () => fc.assert(property));
test("forgotten", () => {
  fc.assert(property);
});
`;

interface Diagnostic {
  readonly code: string;
  readonly labels: readonly { readonly span: { readonly line: number } }[];
}

test("the linter refuses an fc.assert that is neither awaited nor returned", async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), "engenho-floating-"));
  await symlink(join(repository, "node_modules"), join(directory.path, "node_modules"), "junction");
  await copyFile(join(repository, ".oxlintrc.json"), join(directory.path, ".oxlintrc.json"));
  await writeFile(join(directory.path, "property.test.ts"), properties);
  const oxlint = join(repository, "node_modules/oxlint/bin/oxlint");
  const { status, stdout } = spawnSync(
    process.execPath,
    [oxlint, "--format=json", "property.test.ts"],
    { cwd: directory.path, encoding: "utf8" },
  );
  const diagnostics: readonly Diagnostic[] = JSON.parse(stdout).diagnostics;
  const lines = properties.split("\n");
  const refused = diagnostics
    .filter(({ code }) => code === "typescript(no-floating-promises)")
    .map(({ labels }) => lines[(labels[0]?.span.line ?? 0) - 1]);
  expect(refused).toEqual(["  fc.assert(property);"]);
  expect(status).toBe(1);
});
