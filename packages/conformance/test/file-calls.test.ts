/** The tests of a store's files see the same moments on every version of Node. */

import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { assert, expect, onTestFinished, test } from "vitest";
import { judgeMutant, mutants } from "../mutants/index.ts";
import { requirements } from "../src/index.ts";

test("a process can be paused within a call that changes files in several steps", () => {
  const cwd = mkdtempSync(join(tmpdir(), "file-calls-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const program = join(import.meta.dirname, "fixtures/file-states.ts");
  const output = execFileSync(process.execPath, [program], { cwd, encoding: "utf8" });
  const oneFile = expect.stringMatching(/^[ab]=x$/);
  expect(JSON.parse(output)).toEqual({
    writeFile: ["", "a=", "a=x"],
    appendFile: ["", "a=", "a=x"],
    cp: ["", oneFile, "a=x b=x"],
    "promises.cp": ["", oneFile, "a=x b=x"],
    rmSync: ["", "a=x b=x", oneFile],
  });
});

test.for([
  ["a pause", "file-rewrites-in-place-on-open", "DUR-026"],
  ["a failed read", "file-ignores-read-error", "DUR-027"],
])("%s exposes the mutant %s", async ([, name, requirement]) => {
  const mutant = mutants.find(({ id }) => id === name);
  assert(mutant);
  const { kills } = await judgeMutant(mutant, requirements, { extent: "named" });
  expect(kills.map(({ id }) => id)).toEqual([requirement]);
});
